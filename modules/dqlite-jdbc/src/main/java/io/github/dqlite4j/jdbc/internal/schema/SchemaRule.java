package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes statements that the driver runs in several steps.
 */
@FunctionalInterface
public interface SchemaRule {

	/**
	 * Look at the text of a statement.
	 * @param statement a definition, or a statement of an unknown kind
	 * @return its steps, or {@code null} if this rule is not concerned
	 * @throws SQLException if the statement is refused
	 */
	@Nullable SchemaChange plan(SqlStatement statement) throws SQLException;

}
