package io.github.dqlite4j.development;

import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.internal.translation.Translator;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/**
 * Counts the instructions that SQLite runs for a translated statement. No node reports
 * them, so this uses the SQLite and the functions of the development node, in memory.
 */
public final class StepCounter implements AutoCloseable {

	private static final int UNIT = 50;

	private final SQLiteConnection sqlite = DriverManager.getConnection("jdbc:sqlite::memory:")
		.unwrap(SQLiteConnection.class);

	private final Map<String, Table> tables = new HashMap<>();

	private long steps;

	/**
	 * Create a database with statements in the SQL of SQLite.
	 */
	public StepCounter(List<String> statements) throws SQLException {
		new SqlFunctions(this.sqlite);
		new SessionFunctions(this.sqlite);
		Sql.execute(this.sqlite, statements.toArray(String[]::new));
		for (String name : Sql.rows(this.sqlite, "select distinct tbl_name from sqlite_schema")) {
			List<String> definitions = Sql.rows(this.sqlite,
					"select sql from sqlite_schema where sql not null and tbl_name = '" + name + "' order by rowid");
			this.tables.put(name, new Table(definitions.get(0), definitions.subList(1, definitions.size())));
		}
		this.sqlite.setAutoCommit(false);
	}

	/**
	 * Run a statement, undo it, and return its steps. It is ended once they exceed a
	 * limit.
	 */
	public long count(String sql, long limit) throws SQLException {
		Translation translation = new Translator((schema, name) -> this.tables.get(name), Target.ofStatements(true))
			.translate(SqlParser.parse(sql).get(0), new Object[0], null);
		try (PreparedStatement statement = this.sqlite.prepareStatement(translation.statement().sql())) {
			@Nullable Object[] values = translation.bind(new Object[0], (ofStatement) -> null);
			for (int i = 0; i < values.length; i++) {
				statement.setObject(i + 1, values[i]);
			}
			run(statement, limit);
		}
		// an interrupted write has ended its transaction
		Sql.execute(this.sqlite, "savepoint open", "rollback", "begin");
		return this.steps;
	}

	private void run(PreparedStatement statement, long limit) throws SQLException {
		this.steps = UNIT;
		ProgressHandler.setHandler(this.sqlite, UNIT, new ProgressHandler() {

			@Override
			protected int progress() {
				StepCounter.this.steps += UNIT;
				return (StepCounter.this.steps > limit) ? 1 : 0;
			}

		});
		try {
			ResultSet rows = statement.execute() ? statement.getResultSet() : null;
			while (rows != null && rows.next()) {
				// only the work counts
			}
		}
		catch (SQLException ex) {
			if (this.steps <= limit) {
				throw ex;
			}
		}
		finally {
			ProgressHandler.clearHandler(this.sqlite);
		}
	}

	@Override
	public void close() throws SQLException {
		this.sqlite.close();
	}

}
