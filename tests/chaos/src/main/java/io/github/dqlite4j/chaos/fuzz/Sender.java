package io.github.dqlite4j.chaos.fuzz;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.github.dqlite4j.chaos.fuzz.Sample.Purpose;
import org.jspecify.annotations.Nullable;

/**
 * Uses a connection in one of the ways that JDBC has, so that the driver makes all of its
 * requests.
 */
final class Sender {

	private static final int TIMEOUT_SECONDS = 2;

	private static final int MOST_ROWS = 2000;

	private final Dice dice;

	private final Consumer<String> journal;

	private @Nullable Savepoint savepoint;

	/**
	 * Create a sender.
	 * @param journal is told each step before it is taken
	 */
	Sender(Dice dice, Consumer<String> journal) {
		this.dice = dice;
		this.journal = journal;
	}

	void send(Connection connection, Sample sample) throws SQLException {
		boolean writes = sample.purpose() == Purpose.WRITE;
		boolean batch = writes && !sample.sql().contains(" returning ") && this.dice.percent(20);
		boolean keys = writes && this.dice.percent(25);
		int type = this.dice.percent(10) ? ResultSet.TYPE_SCROLL_INSENSITIVE : ResultSet.TYPE_FORWARD_ONLY;
		boolean prepared = !sample.parameters().isEmpty() || this.dice.percent(40);
		this.journal.accept("-- " + (prepared ? "prepared" : "plain") + (batch ? ", batch" : "")
				+ (keys ? ", generated keys" : "") + "\n" + sample.sql() + ";");
		if (prepared) {
			try (PreparedStatement statement = !keys
					? connection.prepareStatement(sample.sql(), type, ResultSet.CONCUR_READ_ONLY)
					: this.dice.percent(70) ? connection.prepareStatement(sample.sql(), Statement.RETURN_GENERATED_KEYS)
							: connection.prepareStatement(sample.sql(), new int[] { 1 })) {
				sendPrepared(statement, sample, batch, keys);
			}
			return;
		}
		try (Statement statement = connection.createStatement(type, ResultSet.CONCUR_READ_ONLY)) {
			configure(statement);
			if (batch) {
				statement.addBatch(sample.sql());
				statement.addBatch(sample.sql());
				statement.executeBatch();
			}
			else if (sample.purpose() == Purpose.QUERY && this.dice.percent(70)) {
				read(statement.executeQuery(sample.sql()));
			}
			else {
				readAll(statement, statement.execute(sample.sql(),
						keys ? Statement.RETURN_GENERATED_KEYS : Statement.NO_GENERATED_KEYS), keys);
			}
		}
	}

	private void configure(Statement statement) throws SQLException {
		statement.setQueryTimeout(TIMEOUT_SECONDS);
		statement.setMaxRows(this.dice.percent(10) ? this.dice.between(1, 3) : MOST_ROWS);
	}

	private void sendPrepared(PreparedStatement statement, Sample sample, boolean batch, boolean keys)
			throws SQLException {
		configure(statement);
		if (this.dice.percent(25)) {
			describe(statement.getMetaData());
			ParameterMetaData parameters = statement.getParameterMetaData();
			for (int i = 1; i <= parameters.getParameterCount(); i++) {
				parameters.getParameterType(i);
			}
		}
		// driver and node take other paths for a statement that is used repeatedly
		boolean repeatable = sample.purpose() == Purpose.QUERY || sample.purpose() == Purpose.WRITE;
		for (int left = (batch || repeatable && this.dice.percent(25)) ? this.dice.between(2, 6)
				: 1; left > 0; left--) {
			bind(statement, sample);
			if (batch) {
				statement.addBatch();
			}
			else if (sample.purpose() == Purpose.QUERY && this.dice.percent(70)) {
				read(statement.executeQuery());
			}
			else {
				readAll(statement, statement.execute(), keys);
			}
		}
		if (batch) {
			statement.executeBatch();
			readAll(statement, false, keys);
		}
	}

	private void bind(PreparedStatement statement, Sample sample) throws SQLException {
		List<String> shown = new ArrayList<>();
		for (Kind kind : sample.parameters()) {
			Object value = this.dice.percent(5) ? null
					: (this.dice.percent(3) ? this.dice.oneOf(Kind.SPECIFIC) : kind).parameter(this.dice);
			shown.add(show(value));
			statement.setObject(shown.size(), value);
		}
		this.journal.accept("-- run with " + shown);
	}

	private static String show(@Nullable Object value) {
		if (value instanceof byte[] bytes) {
			return bytes.length + " bytes";
		}
		String text = String.valueOf(value);
		return (value == null) ? text : value.getClass().getSimpleName() + " "
				+ ((text.length() > 50) ? "of " + text.length() + " characters" : text);
	}

	private void readAll(Statement statement, boolean first, boolean keys) throws SQLException {
		if (keys) {
			read(statement.getGeneratedKeys());
		}
		for (boolean rows = first; rows || statement.getUpdateCount() != -1; rows = statement.getMoreResults()) {
			if (rows) {
				read(statement.getResultSet());
			}
		}
	}

	private void read(ResultSet result) throws SQLException {
		try (result) {
			if (this.dice.percent(50)) {
				describe(result.getMetaData());
			}
			int columns = result.getMetaData().getColumnCount();
			for (int left = this.dice.percent(10) ? 1 : MOST_ROWS; left > 0 && result.next(); left--) {
				for (int i = 1; i <= columns; i++) {
					readValue(result, i);
				}
			}
		}
	}

	private static void readValue(ResultSet result, int column) throws SQLException {
		try {
			result.getObject(column);
		}
		catch (SQLDataException ex) {
			// a column may hold what its type does not allow
			result.getBytes(column);
		}
	}

	private static void describe(@Nullable ResultSetMetaData columns) throws SQLException {
		for (int i = 1; columns != null && i <= columns.getColumnCount(); i++) {
			columns.getColumnLabel(i);
			columns.getColumnName(i);
			columns.getTableName(i);
			columns.getColumnType(i);
			columns.getColumnClassName(i);
			columns.getPrecision(i);
			columns.isNullable(i);
			columns.isAutoIncrement(i);
		}
	}

	/**
	 * Ask what a tool would ask about a table.
	 */
	void inspect(Connection connection, String table) throws SQLException {
		int choice = this.dice.between(1, 7);
		this.journal.accept("-- DatabaseMetaData, question " + choice + " about " + table);
		DatabaseMetaData database = connection.getMetaData();
		read(switch (choice) {
			case 1 -> database.getTables(null, null, "%", null);
			case 2 -> database.getColumns(null, null, table, "%");
			case 3 -> database.getPrimaryKeys(null, null, table);
			case 4 -> database.getIndexInfo(null, null, table, false, false);
			case 5 -> database.getImportedKeys(null, null, table);
			case 6 -> database.getExportedKeys(null, null, table);
			default -> database.getBestRowIdentifier(null, null, table, DatabaseMetaData.bestRowSession, true);
		});
	}

	/**
	 * Begin or end a transaction, or use a savepoint.
	 */
	void changeTransaction(Connection connection) throws SQLException {
		Savepoint earlier = this.savepoint;
		this.savepoint = null;
		if (connection.getAutoCommit()) {
			this.journal.accept("-- setAutoCommit(false)");
			connection.setAutoCommit(false);
		}
		else if (earlier != null) {
			this.journal.accept("-- rollback(savepoint)");
			connection.rollback(earlier);
		}
		else if (this.dice.percent(20)) {
			this.journal.accept("-- setSavepoint()");
			this.savepoint = connection.setSavepoint();
		}
		else {
			endTransaction(connection, this.dice.percent(75));
		}
	}

	void endTransaction(Connection connection, boolean commit) throws SQLException {
		this.savepoint = null;
		this.journal.accept("-- " + (commit ? "commit()" : "rollback()") + ", setAutoCommit(true)");
		try {
			if (commit) {
				connection.commit();
			}
		}
		finally {
			connection.rollback();
			connection.setAutoCommit(true);
		}
	}

}
