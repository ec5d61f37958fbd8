package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.internal.script.Copy;
import io.github.dqlite4j.jdbc.internal.script.CreateSchema;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.internal.StandardStreams;

/**
 * Runs statements and prints their results.
 */
final class SqlRunner {

	private final Connection connection;

	private final SqlSettings settings;

	private final PrintWriter out;

	private final boolean talkative;

	private boolean hasSchema;

	private Progress progress = new Progress(new PrintWriter(Writer.nullWriter()), true);

	/**
	 * Create a runner.
	 * @param connection the connection
	 * @param settings the output settings
	 * @param out the writer
	 * @param talkative whether to print the number of changed rows, which is useful for
	 * interactive use
	 */
	SqlRunner(Connection connection, SqlSettings settings, PrintWriter out, boolean talkative) {
		this.connection = connection;
		this.settings = settings;
		this.out = out;
		this.talkative = talkative;
	}

	SqlSettings settings() {
		return this.settings;
	}

	PrintWriter out() {
		return this.out;
	}

	Progress progress() {
		return this.progress;
	}

	void progress(Progress value) {
		this.progress = value;
	}

	void copy(Copy copy, Copy.Rows rows, Runnable onProgress) throws SQLException, IOException {
		copy.run(this.connection, rows, onProgress);
	}

	/**
	 * Run one statement.
	 * @throws CommandFailure if its result can't be written, because a script may go on
	 * to delete what it has exported
	 */
	void run(String sql) throws SQLException {
		if (!this.connection.getAutoCommit() && isLeftToTheCaller(sql)) {
			return;
		}
		long start = System.nanoTime();
		try (Statement statement = this.connection.createStatement()) {
			if (statement.execute(sql)) {
				this.progress.clear();
				try (ResultSet rows = statement.getResultSet()) {
					this.settings.mode().printer().print(rows, this.settings, this.out);
				}
				printWarning(statement.getWarnings());
			}
			else if (this.talkative && this.settings.mode() == ResultMode.TABLE) {
				this.out.println((statement.getUpdateCount() == 1) ? "1 row changed"
						: statement.getUpdateCount() + " rows changed");
			}
		}
		finally {
			if (this.settings.timer()) {
				this.progress.clear();
				this.out.printf(Locale.ROOT, "%.1f ms%n",
						(System.nanoTime() - start) / (double) TimeUnit.MILLISECONDS.toNanos(1));
			}
			this.out.flush();
		}
		String schema = this.hasSchema ? null : CreateSchema.nameIn(sql);
		if (schema != null) {
			this.connection.unwrap(CatalogConnection.class).announceSchema(schema);
			this.hasSchema = true;
		}
		if (this.out.checkError()) {
			throw new CommandFailure("The script is stopped, because " + StandardStreams.OUTPUT_FAILED);
		}
	}

	/**
	 * Print what the driver adds to rows, such as the index that a plan lacks. The other
	 * modes are read by programs.
	 */
	private void printWarning(SQLWarning warning) {
		if (warning != null && Set.of(ResultMode.TABLE, ResultMode.LINE).contains(this.settings.mode())) {
			this.out.println(warning.getMessage());
		}
	}

	/**
	 * Print what the driver would send for a text.
	 */
	void translate(String sql) throws SQLException, IOException {
		if (sql.isEmpty()) {
			throw new IllegalArgumentException("the statement is missing: use .translate SQL");
		}
		try (ScratchNode node = new ScratchNode()) {
			this.connection.unwrap(DqliteConnection.class).translate(sql, node::start).forEach(this.out::println);
		}
	}

	/**
	 * Return whether a statement would begin or commit the single transaction of all
	 * scripts.
	 */
	private static boolean isLeftToTheCaller(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		if (tokens.skip("ROLLBACK") && SqlParser.parse(sql).get(0).kind() == StatementKind.ROLLBACK) {
			throw new IllegalArgumentException(
					"ROLLBACK would undo all statements of the single transaction: remove it");
		}
		return tokens.position() == 0
				&& (tokens.isAny(Set.of("BEGIN", "COMMIT", "END")) || tokens.skip("START", "TRANSACTION"));
	}

	/**
	 * Return the first column of a query on the catalogue.
	 */
	List<String> texts(String sql, String... parameters) throws SQLException {
		List<String> texts = new ArrayList<>();
		try (var statement = this.connection.prepareStatement(SqlParser.verbatim(sql))) {
			for (int i = 0; i < parameters.length; i++) {
				statement.setString(i + 1, parameters[i]);
			}
			try (ResultSet rows = statement.executeQuery()) {
				while (rows.next()) {
					texts.add(rows.getString(1));
				}
			}
		}
		return texts;
	}

	/**
	 * Return the names of tables, views and their columns for completion.
	 */
	List<String> names() throws SQLException {
		List<String> names = texts("SELECT name FROM sqlite_schema WHERE type IN ('table', 'view')");
		names.addAll(texts("SELECT DISTINCT c.name FROM sqlite_schema t, pragma_table_info(t.name) c"
				+ " WHERE t.type IN ('table', 'view')"));
		return names;
	}

}
