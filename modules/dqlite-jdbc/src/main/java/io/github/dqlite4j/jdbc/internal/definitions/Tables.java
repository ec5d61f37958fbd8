package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.internal.stored.StoredDefault;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Runs CREATE TABLE, together with the sequences, indexes and triggers that it declares.
 */
final class Tables {

	private Tables() {
	}

	/**
	 * Return the steps, or {@code null} if the engine can have the statement as it is.
	 */
	static @Nullable SchemaChange plan(String sql) throws SQLException {
		Surroundings.Unknown unknown = new Surroundings.Unknown();
		ForeignTable table = ForeignTable.of(sql, unknown);
		boolean plain = !unknown.wasAsked() && table.sql().equals(sql) && table.after().isEmpty()
				&& calculatedDefaults(sql).isEmpty();
		return plain ? null : (session) -> create(sql, session);
	}

	static void create(String sql, SchemaSession session) throws SQLException {
		TableDefinition definition = TableDefinition.parse(sql);
		SqlTokens head = new SqlTokens(sql);
		head.skipTo(Set.of("TABLE"));
		if (head.skip("TABLE", "IF", "NOT", "EXISTS") && !definition.isTemporary()
				&& !session
					.rows("SELECT 1 FROM main.sqlite_schema WHERE type IN ('table', 'view') "
							+ "AND name = ? COLLATE NOCASE", definition.name())
					.isEmpty()) {
			return;
		}
		ForeignTable table = ForeignTable.of(sql, session);
		for (String statement : table.before()) {
			session.execute(statement);
		}
		session.executeWithoutRules(table.sql());
		for (String statement : table.after()) {
			session.execute(statement);
		}
		if (!calculatedDefaults(table.sql()).isEmpty()) {
			StoredObject stored = StoredObject.named(session, definition.name());
			requireUsableDefaults((stored != null) ? stored.sql() : "", session);
		}
	}

	/**
	 * Return the defaults that call a function, which SQLite only looks for when a row is
	 * inserted.
	 */
	private static List<String> calculatedDefaults(String sql) {
		List<String> defaults = new ArrayList<>();
		for (TableDefinition.Column column : TableDefinition.parse(sql).columns()) {
			TableDefinition.Span value = column.defaultValue();
			String text = (value != null) ? value.of(sql) : "";
			if (text.startsWith("(") && text.indexOf('(', 1) > 0 && StoredDefault.original(text) == null
					&& SqlTokens.all(text).stream().noneMatch((token) -> token.is("NEXTVAL"))) {
				defaults.add(text);
			}
		}
		return defaults;
	}

	static void requireUsableDefaults(String stored, SchemaSession session) throws SQLException {
		for (String value : calculatedDefaults(stored)) {
			try {
				session.rows("SELECT " + value + " WHERE 0");
			}
			catch (SQLSyntaxErrorException ex) {
				throw Refusals.unsupported("The default " + Refusals.shown(value) + " (" + ex.getMessage() + ")",
						"every insert would fail with it: remove the default, and set the value in the application");
			}
		}
	}

}
