package io.github.dqlite4j.jdbc.internal.hook;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a statement. SQL that is passed to its methods can use the parameters
 * of the statement by their numbers, as in {@code ?2}.
 */
public interface Execution {

	/**
	 * Return the statement of the application.
	 */
	SqlStatement statement();

	/**
	 * Return whether the statement is a part of a batch.
	 */
	boolean isBatch();

	/**
	 * Return the value of a parameter as the engine would get it, but a timestamp as an
	 * {@link java.time.Instant}.
	 * @param number the number of the parameter, from 1
	 */
	@Nullable Object parameter(int number) throws SQLException;

	/**
	 * Run a query that is not the result of the statement.
	 * @return the rows, which the caller closes
	 */
	ResultSet query(String sql) throws SQLException;

	/**
	 * Run the statement as it is.
	 */
	void proceed() throws SQLException;

	/**
	 * Run other SQL instead of the statement.
	 */
	void proceed(String sql) throws SQLException;

	/**
	 * Let rows be the result, without asking the engine.
	 * @param rows their values: {@code String}, {@code Long} or {@code null}
	 */
	void returnRows(List<String> columns, List<? extends Collection<?>> rows) throws SQLException;

	/**
	 * Let a number of changed rows be the result.
	 */
	void returnCount(long count);

	/**
	 * Let the statement have an {@link java.sql.SQLWarning} besides its result.
	 */
	void warn(String warning);

}
