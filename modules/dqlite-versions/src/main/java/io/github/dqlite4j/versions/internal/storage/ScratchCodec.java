package io.github.dqlite4j.versions.internal.storage;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.versions.RowChange;
import org.jspecify.annotations.Nullable;

/**
 * The form of keys and values in a {@link ScratchFile}. Equal keys get equal bytes. The
 * names of columns stay in the heap, so only this instance can read what it has written.
 */
final class ScratchCodec {

	private static final Kind[] KINDS = Kind.values();

	private final List<Shape> shapes = new ArrayList<>();

	private final Map<Shape, Integer> numbers = new HashMap<>();

	byte[] encode(Object value) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try {
			write(new DataOutputStream(bytes), value);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return bytes.toByteArray();
	}

	private void write(DataOutputStream out, @Nullable Object value) throws IOException {
		if (value == null) {
			begin(out, Kind.NULL);
		}
		else if (value instanceof Long number) {
			begin(out, Kind.LONG).writeLong(number);
		}
		else if (value instanceof Integer number) {
			begin(out, Kind.INTEGER).writeInt(number);
		}
		else if (value instanceof Double number) {
			begin(out, Kind.DOUBLE).writeDouble(number);
		}
		else if (value instanceof String text) {
			writeBytes(begin(out, Kind.TEXT), text.getBytes(StandardCharsets.UTF_8));
		}
		else if (value instanceof byte[] bytes) {
			writeBytes(begin(out, Kind.BYTES), bytes);
		}
		else if (value instanceof ByteBuffer bytes) {
			writeBytes(begin(out, Kind.BUFFER), bytes.array());
		}
		else {
			writeComposed(out, value);
		}
	}

	@SuppressWarnings("unchecked")
	private void writeComposed(DataOutputStream out, Object value) throws IOException {
		if (value instanceof RowChange change) {
			write(begin(out, Kind.CHANGE), change.table());
			write(out, change.from());
			writeRow(out, change.to(), change.from());
		}
		else if (value instanceof Map<?, ?> row) {
			writeRow(out, (Map<String, @Nullable Object>) row, null);
		}
		else {
			begin(out, Kind.LIST).writeInt(((Collection<?>) value).size());
			for (Object each : (Collection<?>) value) {
				write(out, each);
			}
		}
	}

	/**
	 * Write a row, without the values that it shares with the one before its change.
	 */
	private void writeRow(DataOutputStream out, @Nullable Map<String, @Nullable Object> row,
			@Nullable Map<String, @Nullable Object> before) throws IOException {
		if (row == null) {
			begin(out, Kind.NULL);
			return;
		}
		Shape shape = new Shape(List.copyOf(row.keySet()), (row instanceof Row own) ? own.definition() : null);
		begin(out, Kind.ROW).writeInt(this.numbers.computeIfAbsent(shape, (added) -> {
			this.shapes.add(added);
			return this.shapes.size() - 1;
		}));
		for (Map.Entry<String, @Nullable Object> cell : row.entrySet()) {
			if (before != null && Objects.deepEquals(cell.getValue(), before.get(cell.getKey()))) {
				begin(out, Kind.UNCHANGED);
			}
			else {
				write(out, cell.getValue());
			}
		}
	}

	private static DataOutputStream begin(DataOutputStream out, Kind kind) throws IOException {
		out.writeByte(kind.ordinal());
		return out;
	}

	private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
		out.writeInt(bytes.length);
		out.write(bytes);
	}

	@Nullable Object decode(ByteBuffer in) {
		return switch (KINDS[in.get()]) {
			case NULL -> null;
			case UNCHANGED -> Kind.UNCHANGED;
			case LONG -> Long.valueOf(in.getLong());
			case INTEGER -> Integer.valueOf(in.getInt());
			case DOUBLE -> Double.valueOf(in.getDouble());
			case TEXT -> new String(readBytes(in), StandardCharsets.UTF_8);
			case BYTES -> readBytes(in);
			case BUFFER -> ByteBuffer.wrap(readBytes(in));
			case LIST -> readList(in, in.getInt());
			case ROW -> readRow(in);
			case CHANGE -> readChange(in);
		};
	}

	private static byte[] readBytes(ByteBuffer in) {
		byte[] bytes = new byte[in.getInt()];
		in.get(bytes);
		return bytes;
	}

	private List<@Nullable Object> readList(ByteBuffer in, int size) {
		List<@Nullable Object> values = new ArrayList<>(size);
		for (int i = 0; i < size; i++) {
			values.add(decode(in));
		}
		return values;
	}

	private Row readRow(ByteBuffer in) {
		Shape shape = this.shapes.get(in.getInt());
		return Row.converted(shape.definition(), shape.columns(), readList(in, shape.columns().size()));
	}

	private RowChange readChange(ByteBuffer in) {
		String table = String.valueOf(decode(in));
		Row from = (Row) decode(in);
		Row to = (Row) decode(in);
		if (from != null && to != null) {
			to.keySet()
				.stream()
				.filter((column) -> to.get(column) == Kind.UNCHANGED)
				.forEach((column) -> to.put(column, from.get(column)));
		}
		return new RowChange(table, from, to);
	}

	private enum Kind {

		NULL, UNCHANGED, LONG, INTEGER, DOUBLE, TEXT, BYTES, BUFFER, LIST, ROW, CHANGE

	}

	private record Shape(List<String> columns, @Nullable String definition) {
	}

}
