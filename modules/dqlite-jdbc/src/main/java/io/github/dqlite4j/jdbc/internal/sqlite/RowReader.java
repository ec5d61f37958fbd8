package io.github.dqlite4j.jdbc.internal.sqlite;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;

import org.jspecify.annotations.Nullable;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/**
 * Reads whole rows from a result of SQLite's driver, with each value as it is stored.
 * {@link ResultSet#getObject} costs several times as much: it locks the connection twice
 * for a value, and for a text it calls back into Java to make a buffer.
 */
public final class RowReader {

	private final CoreStatement statement;

	private final int width;

	private final boolean utf8;

	/**
	 * Create a reader. The caller moves the result from row to row.
	 * @param utf8 whether the file stores text as UTF-8
	 */
	public RowReader(ResultSet result, boolean utf8) throws SQLException {
		this.statement = (CoreStatement) result.getStatement();
		this.width = this.statement.pointer.safeRunInt(DB::column_count);
		this.utf8 = utf8;
	}

	/**
	 * Return the current row: a {@link Long}, {@link Double}, {@link Text},
	 * {@code byte[]} or {@code null} for each column.
	 */
	public @Nullable Object[] read() throws SQLException {
		return this.statement.pointer.<@Nullable Object[], SQLException>safeRun(this::read);
	}

	private @Nullable Object[] read(DB database, long pointer) throws SQLException {
		@Nullable Object[] values = new Object[this.width];
		for (int i = 0; i < values.length; i++) {
			values[i] = switch (database.column_type(pointer, i)) {
				case Codes.SQLITE_INTEGER -> database.column_long(pointer, i);
				case Codes.SQLITE_FLOAT -> database.column_double(pointer, i);
				case Codes.SQLITE_TEXT -> new Text(this.utf8 ? database.column_blob(pointer, i)
						: database.column_text(pointer, i).getBytes(StandardCharsets.UTF_8));
				case Codes.SQLITE_BLOB -> database.column_blob(pointer, i);
				default -> null;
			};
		}
		return values;
	}

	/**
	 * A stored text.
	 */
	public static final class Text {

		private final byte[] bytes;

		private Text(byte[] bytes) {
			this.bytes = bytes;
		}

		/**
		 * Return its bytes. SQLite does not ensure that they are valid UTF-8.
		 */
		public byte[] bytes() {
			return this.bytes;
		}

		/**
		 * Return the text, with U+FFFD for what is not valid.
		 */
		@Override
		public String toString() {
			return new String(this.bytes, StandardCharsets.UTF_8);
		}

	}

}
