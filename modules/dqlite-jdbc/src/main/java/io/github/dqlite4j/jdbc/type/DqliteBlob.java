package io.github.dqlite4j.jdbc.type;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Blob;
import java.sql.SQLException;
import java.util.Arrays;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * A BLOB in memory. Changes only reach the database when the BLOB is bound to a
 * statement.
 */
public final class DqliteBlob implements Blob {

	private byte[] bytes;

	private boolean freed;

	public DqliteBlob(byte[] bytes) {
		this.bytes = bytes;
	}

	private void requireUsable() throws SQLException {
		if (this.freed) {
			throw SqlExceptions.state("The BLOB was freed", SqlState.FUNCTION_SEQUENCE_ERROR);
		}
	}

	/**
	 * Check a position and convert it to an index.
	 */
	static int index(long position, long length) throws SQLException {
		if (position < 1 || position > length + 1) {
			throw SqlExceptions.data("The position " + position + " is not between 1 and " + (length + 1),
					SqlState.SUBSTRING_ERROR);
		}
		return (int) (position - 1);
	}

	/**
	 * Convert the start of a search to an index. A start after the end finds nothing.
	 */
	static int searchIndex(long start, int length) throws SQLException {
		return index(Math.min(start, length + 1L), length);
	}

	/**
	 * Check the length to which an object is truncated.
	 */
	static int truncated(long length, int current) throws SQLException {
		if (length < 0 || length > current) {
			throw SqlExceptions.data("The length " + length + " is not between 0 and " + current,
					SqlState.SUBSTRING_ERROR);
		}
		return (int) length;
	}

	@Override
	public long length() throws SQLException {
		requireUsable();
		return this.bytes.length;
	}

	@Override
	public byte[] getBytes(long position, int length) throws SQLException {
		requireUsable();
		int start = index(position, this.bytes.length);
		if (length < 0) {
			throw SqlExceptions.data("The length " + length + " is negative", SqlState.SUBSTRING_ERROR);
		}
		return Arrays.copyOfRange(this.bytes, start, (int) Math.min((long) start + length, this.bytes.length));
	}

	@Override
	public InputStream getBinaryStream() throws SQLException {
		requireUsable();
		return new ByteArrayInputStream(this.bytes);
	}

	@Override
	public InputStream getBinaryStream(long position, long length) throws SQLException {
		return new ByteArrayInputStream(getBytes(position, (int) Math.min(length, Integer.MAX_VALUE)));
	}

	@Override
	public long position(byte[] pattern, long start) throws SQLException {
		requireUsable();
		for (int at = searchIndex(start, this.bytes.length); at <= this.bytes.length - pattern.length; at++) {
			if (Arrays.equals(this.bytes, at, at + pattern.length, pattern, 0, pattern.length)) {
				return at + 1L;
			}
		}
		return -1;
	}

	@Override
	public long position(Blob pattern, long start) throws SQLException {
		return position(pattern.getBytes(1, (int) Math.min(pattern.length(), Integer.MAX_VALUE)), start);
	}

	@Override
	public int setBytes(long position, byte[] values) throws SQLException {
		return setBytes(position, values, 0, values.length);
	}

	@Override
	public int setBytes(long position, byte[] values, int offset, int length) throws SQLException {
		requireUsable();
		overwrite(index(position, this.bytes.length), values, offset, length);
		return length;
	}

	private void overwrite(int start, byte[] values, int offset, int length) {
		if (start + length > this.bytes.length) {
			this.bytes = Arrays.copyOf(this.bytes, start + length);
		}
		System.arraycopy(values, offset, this.bytes, start, length);
	}

	@Override
	public OutputStream setBinaryStream(long position) throws SQLException {
		requireUsable();
		int start = index(position, this.bytes.length);
		return new ByteArrayOutputStream() {

			private int next = start;

			@Override
			public void flush() {
				if (this.count > 0) {
					overwrite(this.next, this.buf, 0, this.count);
					this.next += this.count;
					reset();
				}
			}

			@Override
			public void close() {
				flush();
			}

		};
	}

	@Override
	public void truncate(long length) throws SQLException {
		requireUsable();
		this.bytes = Arrays.copyOf(this.bytes, truncated(length, this.bytes.length));
	}

	@Override
	public void free() {
		this.freed = true;
		this.bytes = new byte[0];
	}

}
