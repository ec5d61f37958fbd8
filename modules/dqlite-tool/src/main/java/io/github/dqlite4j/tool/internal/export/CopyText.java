package io.github.dqlite4j.tool.internal.export;

import java.io.Flushable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

import org.jspecify.annotations.Nullable;

/**
 * Writes a script in UTF-8, with fields in the text format of COPY. It has a buffer of
 * its own, because the JDK's take a lock for each of the many short writes.
 */
final class CopyText implements Flushable {

	private final OutputStream out;

	private final byte[] buffer = new byte[64 * 1024];

	private int used;

	CopyText(OutputStream out) {
		this.out = out;
	}

	/**
	 * Write a text as it is.
	 */
	void write(String text) throws IOException {
		for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
			put(each);
		}
	}

	/**
	 * Write a field, and what follows it.
	 * @param value a text, bytes or {@code null}
	 */
	void writeField(@Nullable Object value, boolean endsRow) throws IOException {
		if (value instanceof byte[] bytes) {
			write("\\\\x");
			for (byte each : bytes) {
				put(HexFormat.of().toHighHexDigit(each));
				put(HexFormat.of().toLowHexDigit(each));
			}
		}
		else if (value instanceof String text) {
			writeEscaped(text.getBytes(StandardCharsets.UTF_8));
		}
		else {
			put('\\');
			put('N');
		}
		put(endsRow ? '\n' : '\t');
	}

	private void writeEscaped(byte[] text) throws IOException {
		int start = 0;
		while (start < text.length) {
			int end = start;
			int limit = start + Math.min(text.length - start, this.buffer.length);
			while (end < limit && escapeOf(text[end]) == 0) {
				end++;
			}
			if (end - start > this.buffer.length - this.used) {
				flush();
			}
			System.arraycopy(text, start, this.buffer, this.used, end - start);
			this.used += end - start;
			if (end < limit) {
				put('\\');
				put(escapeOf(text[end++]));
			}
			start = end;
		}
	}

	/**
	 * Return what follows the backslash for a byte, or 0 if it stands for itself.
	 */
	private static int escapeOf(byte value) {
		return (value > '\r' && value != '\\') ? 0 : switch (value) {
			case '\\' -> '\\';
			case '\t' -> 't';
			case '\n' -> 'n';
			case '\r' -> 'r';
			default -> 0;
		};
	}

	private void put(int value) throws IOException {
		if (this.used == this.buffer.length) {
			flush();
		}
		this.buffer[this.used++] = (byte) value;
	}

	@Override
	public void flush() throws IOException {
		this.out.write(this.buffer, 0, this.used);
		this.used = 0;
	}

}
