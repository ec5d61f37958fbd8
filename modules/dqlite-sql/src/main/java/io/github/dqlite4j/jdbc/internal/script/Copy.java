package io.github.dqlite4j.jdbc.internal.script;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.text.Strings;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * A {@code COPY … FROM stdin} of PostgreSQL, whose rows follow in the script. They are
 * inserted as literals, so that the driver converts each value to the type of its column.
 */
public final class Copy {

	private static final String END = "\\.";

	/**
	 * The length of the text from which an INSERT takes no more rows.
	 */
	private static final int INSERT_LENGTH = 100_000;

	private final String target;

	private final String options;

	private Copy(String target, String options) {
		this.target = target;
		this.options = options;
	}

	/**
	 * Read a statement.
	 * @return {@code null} if it is another one, which no rows follow
	 */
	public static @Nullable Copy parse(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		if (!tokens.skip("COPY")) {
			return null;
		}
		int start = tokens.start();
		tokens.skipTo(Set.of("FROM"));
		String target = sql.substring(start, Math.max(start, tokens.previousEnd()));
		return tokens.skip("FROM", "STDIN") ? new Copy(target, sql.substring(tokens.start())) : null;
	}

	/**
	 * Return the table and its columns as they are written.
	 */
	public String target() {
		return this.target;
	}

	/**
	 * Return the rows that follow the statement that a splitter has just returned.
	 */
	public static Rows rows(StatementSplitter script) throws IOException {
		String rest = script.nextLine();
		return new Rows(script, (rest != null) ? rest : "");
	}

	/**
	 * Insert the rows. Outside of a transaction, they get one of their own.
	 * @param progress called after some rows
	 * @return the number of rows
	 * @throws SQLException if a row is refused; the message has its line
	 */
	public long run(Connection connection, Rows rows, Runnable progress) throws SQLException, IOException {
		if (!this.options.isBlank() || !SqlTokens.all(rows.restOfStatement).isEmpty()) {
			throw SqlErrors.syntax("COPY only reads the text format of pg_dump, with nothing after 'FROM stdin;'."
					+ " Write these rows as INSERT statements", SqlState.NOT_SUPPORTED);
		}
		try (Statement statement = connection.createStatement()) {
			statement.setEscapeProcessing(false);
			boolean own = connection.getAutoCommit() && begin(statement);
			try {
				long count = insertAll(statement, rows, progress);
				if (own) {
					statement.execute("COMMIT");
				}
				return count;
			}
			catch (SQLException | IOException | RuntimeException ex) {
				if (own) {
					rollBack(statement, ex);
				}
				throw ex;
			}
		}
	}

	private static boolean begin(Statement statement) throws SQLException {
		try {
			statement.execute("BEGIN IMMEDIATE");
			return true;
		}
		catch (SQLException ex) {
			if (SqlState.ACTIVE_SQL_TRANSACTION.equals(ex.getSQLState())) {
				return false;
			}
			throw ex;
		}
	}

	private static void rollBack(Statement statement, Exception cause) {
		try {
			statement.execute("ROLLBACK");
		}
		catch (SQLException ex) {
			cause.addSuppressed(ex);
		}
	}

	private long insertAll(Statement statement, Rows rows, Runnable progress) throws SQLException, IOException {
		long count = 0;
		while (true) {
			int firstLine = rows.script.line();
			List<String> values = new ArrayList<>();
			int length = 0;
			for (String row = rows.next(); row != null; row = (length < INSERT_LENGTH) ? rows.next() : null) {
				values.add(values(row, firstLine + values.size()));
				length += row.length() + 1;
			}
			if (values.isEmpty()) {
				break;
			}
			insert(statement, values, firstLine);
			count += values.size();
			progress.run();
		}
		if (!rows.complete) {
			throw SqlErrors.data("The rows of COPY do not end with a line " + END
					+ ", so the script may be cut off. Make the dump again", SqlState.BAD_COPY_FILE_FORMAT);
		}
		return count;
	}

	/**
	 * Insert rows. If they are refused for their content, each half is tried, to find the
	 * line. The caller rolls back what that leaves.
	 */
	private void insert(Statement statement, List<String> values, int firstLine) throws SQLException {
		// without it, a failure would abort the transaction before the line is found
		statement.execute("SAVEPOINT dqlite_copy");
		try {
			statement
				.execute("INSERT INTO " + this.target + " OVERRIDING SYSTEM VALUE VALUES " + String.join(", ", values));
			statement.execute("RELEASE dqlite_copy");
		}
		catch (SQLException ex) {
			String state = String.valueOf(ex.getSQLState());
			if (!state.startsWith("22") && !state.startsWith("23") && !state.startsWith("42")) {
				throw ex;
			}
			if (values.size() == 1) {
				throw new SQLException("The row in line " + firstLine + " is refused: " + ex.getMessage(), state,
						ex.getErrorCode(), ex);
			}
			statement.execute("ROLLBACK TO dqlite_copy");
			int half = values.size() / 2;
			insert(statement, values.subList(0, half), firstLine);
			insert(statement, values.subList(half, values.size()), firstLine + half);
			throw ex;
		}
	}

	private static String values(String row, int line) throws SQLException {
		StringJoiner values = new StringJoiner(", ", "(", ")");
		int start = 0;
		while (start <= row.length()) {
			int end = start;
			while (end < row.length() && row.charAt(end) != '\t') {
				end += (row.charAt(end) == '\\') ? 2 : 1;
			}
			String field = row.substring(start, Math.min(end, row.length()));
			String value = (field.indexOf('\\') < 0) ? field : Strings.unescape(field, false);
			if (value == null || end > row.length()) {
				throw SqlErrors.data(
						"The row in line " + line + " has an escape that is no character: write a backslash as \\\\",
						SqlState.BAD_COPY_FILE_FORMAT);
			}
			values.add(field.equals("\\N") ? "NULL" : Quoting.literal(value));
			start = end + 1;
		}
		return values.toString();
	}

	/**
	 * The lines of data after a statement.
	 */
	public static final class Rows {

		private final StatementSplitter script;

		private final String restOfStatement;

		private boolean ended;

		private boolean complete;

		private Rows(StatementSplitter script, String restOfStatement) {
			this.script = script;
			this.restOfStatement = restOfStatement;
		}

		private @Nullable String next() throws IOException {
			String line = this.ended ? null : this.script.nextLine();
			this.complete |= END.equals(line);
			this.ended = line == null || this.complete;
			return this.ended ? null : line;
		}

		/**
		 * Skip the remaining rows, so that none is taken for a statement.
		 */
		public void skip() throws IOException {
			while (!this.ended) {
				next();
			}
		}

	}

}
