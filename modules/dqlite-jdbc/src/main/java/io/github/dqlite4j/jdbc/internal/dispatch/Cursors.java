package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import org.jspecify.annotations.Nullable;

/**
 * Gives rows the form in which the caller of the {@link Runner} reads them.
 */
public interface Cursors {

	/**
	 * Open a result of the statement.
	 * @param query the translation that knows the types of its columns, if there is one
	 */
	ResultSet open(@Nullable Translation query, RowStream rows) throws SQLException;

	/**
	 * Open rows that a hook reads for itself, without the settings of the statement.
	 */
	ResultSet openAside(@Nullable Translation query, RowStream rows) throws SQLException;

}
