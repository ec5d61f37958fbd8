package io.github.dqlite4j.development;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/**
 * A compiled statement that is executed step by step. Unlike JDBC, it returns each value
 * with its own type, and columns that another session has changed.
 */
final class SqliteStatement implements AutoCloseable {

	private final SQLiteConnection connection;

	private final String sql;

	private final int parameterCount;

	private final boolean writing;

	private CoreStatement compiled;

	SqliteStatement(SQLiteConnection connection, String sql) throws SQLException {
		this.connection = connection;
		this.sql = sql;
		this.compiled = compile(connection, sql);
		this.parameterCount = ((PreparedStatement) this.compiled).getParameterMetaData().getParameterCount();
		this.writing = isWriting(connection, sql, this.parameterCount);
	}

	private static CoreStatement compile(SQLiteConnection connection, String sql) throws SQLException {
		return (CoreStatement) connection.prepareStatement(EmptyFrames.avoid(sql));
	}

	/**
	 * Examine the program that SQLite has compiled for the statement.
	 */
	private static boolean isWriting(SQLiteConnection connection, String sql, int parameterCount) throws SQLException {
		CoreStatement explained;
		try {
			explained = compile(connection, "EXPLAIN " + sql);
		}
		catch (SQLException ex) {
			// the statement can be compiled, so it must be an EXPLAIN itself
			return false;
		}
		boolean writing = false;
		try (Statement closed = (Statement) explained) {
			boolean more = explained.getDatabase().execute(explained, new Object[parameterCount]);
			while (more) {
				writing |= explained.pointer.<Boolean, SQLException>safeRun(SqliteStatement::isWrite);
				more = explained.pointer.safeRunInt(DB::step) == Codes.SQLITE_ROW;
			}
		}
		return writing;
	}

	private static boolean isWrite(DB program, long pointer) throws SQLException {
		String operation = program.column_text(pointer, 1);
		return operation.equals("Vacuum") || operation.equals("Transaction") && program.column_int(pointer, 3) != 0;
	}

	String sql() {
		return this.sql;
	}

	int parameterCount() {
		return this.parameterCount;
	}

	/**
	 * Return whether the statement needs the write lock.
	 */
	boolean isWriting() {
		return this.writing;
	}

	/**
	 * Start the statement. Missing values are NULL.
	 * @return whether there is a row
	 */
	boolean run(@Nullable Object... values) throws SQLException {
		if (this.compiled.pointer.isClosed()) {
			// the driver closes a statement that has failed
			this.compiled = compile(this.connection, this.sql);
		}
		return this.compiled.getDatabase().execute(this.compiled, Arrays.copyOf(values, this.parameterCount));
	}

	/**
	 * Move to the next row.
	 * @return whether there is one
	 */
	boolean next() throws SQLException {
		int code = this.compiled.pointer.safeRunInt(DB::step);
		if (code != Codes.SQLITE_ROW && code != Codes.SQLITE_DONE) {
			this.compiled.getDatabase().throwex(code);
		}
		return code == Codes.SQLITE_ROW;
	}

	List<String> columnNames() throws SQLException {
		return List.of(this.compiled.pointer.<String[], SQLException>safeRun(DB::column_names));
	}

	/**
	 * Return the declared types of the columns in upper case; empty for columns without a
	 * type.
	 */
	String[] declaredTypes() throws SQLException {
		return this.compiled.pointer.<String[], SQLException>safeRun((database, pointer) -> {
			String[] types = new String[database.column_count(pointer)];
			for (int i = 0; i < types.length; i++) {
				types[i] = Objects.requireNonNullElse(database.column_decltype(pointer, i), "")
					.toUpperCase(Locale.ROOT);
			}
			return types;
		});
	}

	/**
	 * Return the tables of the columns; {@code null} for an expression.
	 */
	@Nullable String[] tables() throws SQLException {
		return this.compiled.pointer.<@Nullable String[], SQLException>safeRun((database, pointer) -> {
			String[] tables = new String[database.column_count(pointer)];
			for (int i = 0; i < tables.length; i++) {
				tables[i] = database.column_table_name(pointer, i);
			}
			return tables;
		});
	}

	/**
	 * Return the current row: a {@link Long}, {@link Double}, {@link String},
	 * {@code byte[]} or {@code null} for each column.
	 */
	@Nullable Object[] row() throws SQLException {
		return this.compiled.pointer.<@Nullable Object[], SQLException>safeRun((database, pointer) -> {
			Object[] values = new Object[database.column_count(pointer)];
			for (int i = 0; i < values.length; i++) {
				values[i] = value(database, pointer, i);
			}
			return values;
		});
	}

	private static @Nullable Object value(DB database, long pointer, int column) throws SQLException {
		return switch (database.column_type(pointer, column)) {
			case Codes.SQLITE_INTEGER -> database.column_long(pointer, column);
			case Codes.SQLITE_FLOAT -> database.column_double(pointer, column);
			case Codes.SQLITE_TEXT -> database.column_text(pointer, column);
			case Codes.SQLITE_BLOB -> database.column_blob(pointer, column);
			default -> null;
		};
	}

	/**
	 * End the execution and release its locks.
	 */
	void reset() throws SQLException {
		if (!this.compiled.pointer.isClosed()) {
			this.compiled.pointer.safeRunInt(DB::reset);
		}
	}

	@Override
	public void close() throws SQLException {
		((Statement) this.compiled).close();
	}

}
