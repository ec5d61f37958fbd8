package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Forwards a connection, and reports each text of SQL with its values before the node
 * gets it. It reads the protocol itself, so it depends on no class of the driver.
 *
 * @param listener takes the text, and the values as literals
 */
record StatementTap(BiConsumer<String, List<String>> listener) implements Relay.Link {

	private static final int WORD = Message.WORD;

	private static final int LONGEST_BLOB = 32;

	@Override
	public void forwardRequests(InputStream client, OutputStream node) throws IOException {
		Message.forwardVersion(client, node);
		for (Message request = Message.read(client); request != null; request = Message.read(client)) {
			report(request.type(), request.schema(), request.body().position(WORD));
			request.writeTo(node);
		}
	}

	private void report(int type, int schema, ByteBuffer body) {
		switch (type) {
			case 4 -> this.listener.accept(text(body), List.of());
			case 5, 6 -> {
				if (body.hasRemaining()) {
					this.listener.accept("(what is prepared)", values(schema, body));
				}
			}
			case 8, 9 -> this.listener.accept(text(body), values(schema, body));
			default -> {
				// has no SQL
			}
		}
	}

	private static List<String> values(int schema, ByteBuffer body) {
		List<String> values = new ArrayList<>();
		if (body.hasRemaining()) {
			for (byte type : bytes(body, (schema == 0) ? body.get() & 0xff : body.getInt())) {
				values.add(switch (type) {
					case 1 -> Long.toString(body.getLong());
					case 2 -> "double " + body.getDouble();
					case 3 -> "'" + text(body).replace("'", "''") + "'";
					case 4 -> blob(bytes(body, (int) body.getLong()));
					case 5 -> (body.getLong() == 0) ? "null" : "malformed null";
					case 11 -> Boolean.toString(body.getLong() != 0);
					default -> throw new IllegalStateException("A value has the unknown type " + type);
				});
			}
		}
		return values;
	}

	/**
	 * The long ones are tables of time zones, which change with the JDK. Their first word
	 * tells them apart.
	 */
	private static String blob(byte[] bytes) {
		return "x'" + ((bytes.length > LONGEST_BLOB) ? HexFormat.of().formatHex(bytes, 0, WORD) + "…"
				: HexFormat.of().formatHex(bytes)) + "'";
	}

	private static String text(ByteBuffer body) {
		int length = 0;
		while (body.get(body.position() + length) != 0) {
			length++;
		}
		return new String(bytes(body, length + 1), 0, length, StandardCharsets.UTF_8);
	}

	/**
	 * Read bytes, and skip the rest of their last word.
	 */
	private static byte[] bytes(ByteBuffer body, int length) {
		byte[] bytes = new byte[length];
		body.get(bytes).position((body.position() + WORD - 1) & -WORD);
		return bytes;
	}

}
