package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.definitions.ForeignDefinitions;
import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the statements of this package.
 */
public final class TableRules {

	private TableRules() {
	}

	/**
	 * Return the steps of ALTER TABLE, RENAME TABLE, DROP TABLE, TRUNCATE, DROP INDEX and
	 * ALTER INDEX, and of a CREATE TABLE with foreign keys.
	 * @return the steps, or {@code null} for another statement
	 * @throws SQLException if the statement is refused
	 */
	public static @Nullable SchemaChange plan(SqlStatement statement) throws SQLException {
		SqlTokens tokens = new SqlTokens(statement.sql());
		if (tokens.skip("ALTER", "TABLE")) {
			AlterTable alter = new AlterTable(statement.sql(), tokens);
			return alter.actions().inOrder().isEmpty() ? SchemaChange.NOTHING : alter;
		}
		if (tokens.skip("DROP", "TABLE") || tokens.skip("DROP", "TEMPORARY", "TABLE")) {
			return DropTables.read(tokens, tokens.position() > 2);
		}
		if (tokens.skip("TRUNCATE")) {
			return Truncate.read(tokens);
		}
		if (tokens.skip("DROP", "INDEX")) {
			return Indexes.drop(tokens);
		}
		if (tokens.skip("ALTER", "INDEX")) {
			return Indexes.alter(tokens);
		}
		if (tokens.skip("RENAME", "TABLE")) {
			return RenameTables.read(tokens);
		}
		return tokens.skip("CREATE") ? create(statement) : null;
	}

	private static @Nullable SchemaChange create(SqlStatement statement) {
		TableDefinition definition = TableDefinition.parse(statement.sql());
		if (definition.foreignKeys().isEmpty() || statement.parameterCount() > 0) {
			return null;
		}
		return (session) -> {
			Catalog catalog = new Catalog(session);
			Name name = new Name(definition.isTemporary() ? "temp" : "main", definition.name());
			boolean existed = statement.words().contains("IF") && catalog.find(name) != null;
			ForeignDefinitions.createTable(statement.sql(), session);
			StoredTable table = catalog.get(name);
			KeyChecks checks = KeyChecks.of(session);
			// a script that has suspended foreign keys creates its tables in any order
			if (!existed && table.object().isPlainTable() && checks.enforced() && !checks.deferred()) {
				for (Reference key : new Draft(table.object()).references()) {
					new Parents(catalog).checkDeclared(key);
				}
			}
		};
	}

}
