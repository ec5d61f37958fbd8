package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A connection to a database that has the tables of a scenario. Every case finds the same
 * rows.
 */
class Session implements AutoCloseable {

	final Database database;

	final Connection connection;

	/**
	 * Without the values, an answer has only its rows or its refusal, and takes less
	 * time.
	 */
	boolean readsValues = true;

	Listener listener = (statement) -> {
	};

	Session(Database database, Scenario scenario) throws SQLException {
		this.database = database;
		this.connection = database.connect();
	}

	/**
	 * Create and fill the tables.
	 * @return no rows, or the refusal
	 */
	Answer prepare(Scenario scenario) {
		try {
			create(scenario);
			this.connection.commit();
			return Answer.of(List.of(), true);
		}
		catch (SQLException | RuntimeException ex) {
			return Answer.of(ex);
		}
	}

	void create(Scenario scenario) throws SQLException {
		dropTables();
		for (Table table : scenario.tables()) {
			create(table);
		}
		execute(scenario.view());
	}

	void dropTables() throws SQLException {
		execute("drop view if exists v");
		execute("drop table if exists t");
		execute("drop table if exists u");
	}

	void create(Table table) throws SQLException {
		execute(table.definition(this.database));
		for (String index : table.indexDefinitions()) {
			execute(index);
		}
		for (int id = 1; id <= table.rows().size(); id++) {
			run(table.insert(id), false);
		}
	}

	void execute(String sql) throws SQLException {
		this.listener.announce(sql);
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(sql);
		}
	}

	List<Answer> answers(Scenario scenario) {
		return scenario.cases().stream().map((question) -> answer(question, List.of())).toList();
	}

	/**
	 * Answer a case.
	 * @param before statements that remove rows first
	 */
	Answer answer(Case question, List<String> before) {
		boolean undo = question.write() != null || !before.isEmpty();
		try {
			for (String sql : before) {
				execute(sql);
			}
			List<List<String>> rows = new ArrayList<>();
			if (question.write() != null) {
				rows.addAll(ask(question.write(), question.classic()));
			}
			rows.addAll(ask(question.query(), question.classic()));
			return Answer.of(rows, question.ordered());
		}
		catch (SQLException | RuntimeException ex) {
			undo = true;
			return Answer.of(ex);
		}
		finally {
			if (undo) {
				undo();
			}
		}
	}

	/**
	 * Return the steps of a plan, each on a line.
	 */
	String plan(String prefix, Node query) throws SQLException {
		String explain = this.database.isPostgreSql() ? "explain " : "explain query plan ";
		try (PreparedStatement statement = this.connection.prepareStatement(prefix + explain + query.sql())) {
			bind(statement, query);
			StringBuilder plan = new StringBuilder();
			try (ResultSet steps = statement.executeQuery()) {
				while (steps.next()) {
					plan.append(steps.getString(steps.getMetaData().getColumnCount())).append('\n');
				}
			}
			return plan.toString();
		}
	}

	private void bind(PreparedStatement statement, Node sql) throws SQLException {
		int index = 1;
		for (Node parameter : sql.parameters()) {
			bind(statement, index++, parameter.value());
		}
	}

	void undo() {
		try {
			this.connection.rollback();
		}
		catch (SQLException ex) {
			throw new IllegalStateException("A case could not be undone", ex);
		}
	}

	List<List<String>> ask(Node statement, boolean classic) throws SQLException {
		return run(statement, classic);
	}

	private List<List<String>> run(Node sql, boolean classic) throws SQLException {
		this.listener.announce(sql.describe());
		try (PreparedStatement statement = this.connection.prepareStatement(sql.sql())) {
			bind(statement, sql);
			if (!statement.execute()) {
				return List.of(List.of("changed " + statement.getUpdateCount()));
			}
			List<Node> columns = this.readsValues ? Case.results(sql) : List.of();
			List<List<String>> rows = new ArrayList<>();
			try (ResultSet result = statement.getResultSet()) {
				while (result.next()) {
					List<String> row = new ArrayList<>();
					for (Node column : columns) {
						row.add(read(result, row.size() + 1, column.type(), classic));
					}
					rows.add(row);
				}
			}
			return rows;
		}
	}

	/**
	 * PostgreSQL's driver takes no {@code Instant}.
	 */
	private void bind(PreparedStatement statement, int index, Object value) throws SQLException {
		statement.setObject(index, (value instanceof Instant instant && this.database.isPostgreSql())
				? instant.atOffset(ZoneOffset.UTC) : value);
	}

	private static String read(ResultSet result, int index, Type type, boolean classic) throws SQLException {
		if (classic && type == Type.DECIMAL) {
			return String.valueOf(result.getString(index));
		}
		Object value = switch (type) {
			case DECIMAL, INTEGER -> result.getObject(index);
			case TEXT -> classic ? result.getString(index) : result.getObject(index);
			case JSON -> result.getString(index);
			case BOOLEAN -> result.getBoolean(index);
			case DATE -> classic ? result.getDate(index) : result.getObject(index, LocalDate.class);
			case TIME -> result.getObject(index, LocalTime.class);
			case TIMESTAMP -> classic ? result.getTimestamp(index) : result.getObject(index, LocalDateTime.class);
			case INSTANT -> classic ? result.getTimestamp(index) : result.getObject(index, OffsetDateTime.class);
			case UUID -> result.getObject(index, UUID.class);
			case BINARY -> result.getBytes(index);
		};
		return Answer.cell(result.wasNull() ? null : value, type);
	}

	@Override
	public void close() throws SQLException {
		this.connection.rollback();
		this.connection.close();
	}

	/**
	 * Is told of each statement before it runs.
	 */
	interface Listener {

		void announce(String statement) throws SQLException;

	}

}
