package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * A statement to run.
 *
 * @param translation its parameters and result types
 * @param original the statement of the application
 * @param startsLater whether it creates a table whose ids start above 1
 * @param schemaVersion the version of the schema for the node to check, or -1
 */
public record Translated(Translation translation, SqlStatement original, boolean startsLater, int schemaVersion) {

	/**
	 * Return the statement to send.
	 */
	public SqlStatement statement() {
		return this.translation.statement();
	}

	/**
	 * Return the parameters of one execution.
	 * @param arguments the values of the application
	 * @return the parameters
	 * @throws SQLException if a value does not fit its column
	 */
	public Parameters bind(@Nullable Object[] arguments, Translation.Clock clock) throws SQLException {
		return Parameters.forSchema(this.schemaVersion, this.translation.bind(arguments, clock));
	}

}
