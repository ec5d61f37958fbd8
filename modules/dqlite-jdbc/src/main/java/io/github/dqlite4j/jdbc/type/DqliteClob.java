package io.github.dqlite4j.jdbc.type;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * A CLOB in memory. Changes only reach the database when the CLOB is bound to a
 * statement.
 */
public final class DqliteClob implements NClob {

	private final StringBuilder text;

	private boolean freed;

	public DqliteClob(String text) {
		this.text = new StringBuilder(text);
	}

	private void requireUsable() throws SQLException {
		if (this.freed) {
			throw SqlExceptions.state("The CLOB was freed", SqlState.FUNCTION_SEQUENCE_ERROR);
		}
	}

	@Override
	public long length() throws SQLException {
		requireUsable();
		return this.text.length();
	}

	@Override
	public String getSubString(long position, int length) throws SQLException {
		requireUsable();
		int start = DqliteBlob.index(position, this.text.length());
		if (length < 0) {
			throw SqlExceptions.data("The length " + length + " is negative", SqlState.SUBSTRING_ERROR);
		}
		return this.text.substring(start, (int) Math.min((long) start + length, this.text.length()));
	}

	@Override
	public Reader getCharacterStream() throws SQLException {
		requireUsable();
		return new StringReader(this.text.toString());
	}

	@Override
	public Reader getCharacterStream(long position, long length) throws SQLException {
		return new StringReader(getSubString(position, (int) Math.min(length, Integer.MAX_VALUE)));
	}

	@Override
	public InputStream getAsciiStream() throws SQLException {
		requireUsable();
		return new ByteArrayInputStream(this.text.toString().getBytes(StandardCharsets.US_ASCII));
	}

	@Override
	public long position(String pattern, long start) throws SQLException {
		requireUsable();
		int index = this.text.indexOf(pattern, DqliteBlob.searchIndex(start, this.text.length()));
		return (index >= 0) ? index + 1L : -1;
	}

	@Override
	public long position(Clob pattern, long start) throws SQLException {
		return position(pattern.getSubString(1, (int) Math.min(pattern.length(), Integer.MAX_VALUE)), start);
	}

	@Override
	public int setString(long position, String value) throws SQLException {
		return setString(position, value, 0, value.length());
	}

	@Override
	public int setString(long position, String value, int offset, int length) throws SQLException {
		requireUsable();
		overwrite(DqliteBlob.index(position, this.text.length()), value.substring(offset, offset + length));
		return length;
	}

	@Override
	public Writer setCharacterStream(long position) throws SQLException {
		requireUsable();
		int start = DqliteBlob.index(position, this.text.length());
		return new Writer() {

			private long next = start + 1L;

			@Override
			public void write(char[] characters, int offset, int length) throws IOException {
				try {
					this.next += setString(this.next, new String(characters, offset, length));
				}
				catch (SQLException ex) {
					throw new IOException(ex.getMessage(), ex);
				}
			}

			@Override
			public void flush() {
				// nothing is buffered
			}

			@Override
			public void close() {
				// nothing is buffered
			}

		};
	}

	@Override
	public OutputStream setAsciiStream(long position) throws SQLException {
		Writer writer = setCharacterStream(position);
		return new OutputStream() {

			@Override
			public void write(int value) throws IOException {
				int code = value & 0xFF;
				if (code > 0x7F) {
					throw new IOException("The byte " + code + " is not ASCII: use setCharacterStream");
				}
				writer.write(code);
			}

		};
	}

	@Override
	public void truncate(long length) throws SQLException {
		requireUsable();
		this.text.setLength(DqliteBlob.truncated(length, this.text.length()));
	}

	private void overwrite(int start, String value) {
		this.text.replace(start, Math.min(start + value.length(), this.text.length()), value);
	}

	@Override
	public void free() {
		this.freed = true;
		this.text.setLength(0);
	}

}
