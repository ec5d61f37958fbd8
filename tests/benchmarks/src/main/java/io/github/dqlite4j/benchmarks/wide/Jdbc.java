package io.github.dqlite4j.benchmarks.wide;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;

/**
 * A connection that prepares each statement anew, as {@code JdbcTemplate} does.
 */
public final class Jdbc implements AutoCloseable {

	private final String url;

	private final @Nullable String password;

	private final Connection connection;

	Jdbc(String url, @Nullable String password) throws SQLException {
		this.url = url;
		this.password = password;
		this.connection = DriverManager.getConnection(url, null, password);
	}

	/**
	 * Open another connection to the same database.
	 */
	public Jdbc another() throws SQLException {
		return new Jdbc(this.url, this.password);
	}

	/**
	 * Return the connection, for what the other methods do not offer.
	 */
	public Connection connection() {
		return this.connection;
	}

	/**
	 * Run a statement, and read all values of its rows.
	 */
	public List<List<Object>> query(String sql, @Nullable Object... parameters) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			bind(statement, Arrays.asList(parameters));
			return read(statement.executeQuery());
		}
	}

	/**
	 * Read all values of a result, and close it.
	 */
	public static List<List<Object>> read(ResultSet result) throws SQLException {
		try (result) {
			int columns = result.getMetaData().getColumnCount();
			List<List<Object>> rows = new ArrayList<>();
			while (result.next()) {
				List<Object> row = new ArrayList<>(columns);
				for (int i = 1; i <= columns; i++) {
					row.add(result.getObject(i));
				}
				rows.add(row);
			}
			return rows;
		}
	}

	/**
	 * Run a statement, and return the number of rows that it changed.
	 */
	public int update(String sql, @Nullable Object... parameters) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			bind(statement, Arrays.asList(parameters));
			return statement.executeUpdate();
		}
	}

	/**
	 * Run a batch, and return the number of its entries.
	 */
	public int batch(String sql, int entries, IntFunction<List<?>> parameters) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			for (int i = 0; i < entries; i++) {
				bind(statement, parameters.apply(i));
				statement.addBatch();
			}
			return statement.executeBatch().length;
		}
	}

	/**
	 * Run work in a transaction, and commit it.
	 */
	public Object inTransaction(Body body) throws SQLException {
		this.connection.setAutoCommit(false);
		Object answer = body.run();
		this.connection.commit();
		this.connection.setAutoCommit(true);
		return answer;
	}

	private static void bind(PreparedStatement statement, List<?> parameters) throws SQLException {
		for (int i = 0; i < parameters.size(); i++) {
			statement.setObject(i + 1, parameters.get(i));
		}
	}

	@Override
	public void close() throws SQLException {
		this.connection.close();
	}

	/**
	 * The statements of a transaction.
	 */
	@FunctionalInterface
	public interface Body {

		/**
		 * Run them, and return their answer.
		 */
		Object run() throws SQLException;

	}

}
