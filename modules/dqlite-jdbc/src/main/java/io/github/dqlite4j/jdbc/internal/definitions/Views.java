package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Runs CREATE VIEW and DROP VIEW.
 */
final class Views {

	private static final String DROP = "DROP VIEW";

	private Views() {
	}

	/**
	 * Return the steps of CREATE VIEW, or {@code null} if the engine can have the
	 * statement as it is.
	 */
	static @Nullable SchemaChange planCreate(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		Edits edits = new Edits(sql);
		tokens.skip("CREATE");
		int start = tokens.start();
		boolean replaces = tokens.skip("OR", "REPLACE");
		// MySQL's algorithm and user, and H2's FORCE
		tokens.skipTo(Set.of("TEMP", "TEMPORARY", "VIEW"));
		if (tokens.start() > start) {
			edits.remove(start, tokens.previousEnd());
		}
		tokens.skipTo(Set.of("VIEW"));
		tokens.next();
		tokens.skip("IF", "NOT", "EXISTS");
		String name = tokens.takeQualifiedName();
		tokens.takeItems();
		start = tokens.start();
		if (tokens.skip("WITH")) {
			tokens.skipOne();
			edits.remove(start, tokens.previousEnd());
		}
		if (tokens.skip("AS")) {
			takeQuery(tokens, edits);
		}
		String create = edits.text();
		if (replaces) {
			return (session) -> replace(session, name, create);
		}
		return create.equals(sql) ? null : (session) -> session.executeWithoutRules(create);
	}

	/**
	 * Take the query of a view or table, which SQLite does not allow in parentheses. A
	 * view can't be written to, so CHECK OPTION has nothing to check.
	 */
	static void takeQuery(SqlTokens tokens, Edits edits) {
		int start = tokens.start();
		while (!tokens.isAtEnd() && !tokens.isAt("WITH", "DATA") && !tokens.isAt("WITH", "NO", "DATA")
				&& !tokens.isAt("WITH", "CHECK", "OPTION") && !tokens.isAt("WITH", "LOCAL", "CHECK")
				&& !tokens.isAt("WITH", "CASCADED", "CHECK")) {
			tokens.skipOne();
		}
		String query = Casts.withoutParentheses(tokens.since(start));
		boolean empty = tokens.isAt("WITH", "NO", "DATA");
		tokens.takeRest();
		if (!query.isEmpty()) {
			edits.replace(start, tokens.previousEnd(), empty ? "SELECT * FROM (" + query + ") WHERE 0" : query);
		}
	}

	/**
	 * The triggers of a view would go with it. SQLite does not look at a new view, so a
	 * wrong one would take the place of the working one.
	 */
	private static void replace(SchemaSession session, String name, String create) throws SQLException {
		List<StoredObject> triggers = StoredObject.where(session, "type = 'trigger' AND tbl_name = ? COLLATE NOCASE",
				name);
		session.executeWithoutRules("DROP VIEW IF EXISTS " + Quoting.name(name));
		session.executeWithoutRules(create);
		session.rows("SELECT 1 FROM pragma_table_info(?)", name);
		session.executeStored(triggers.stream().map(StoredObject::sql).toList());
	}

	/**
	 * Return the steps of DROP VIEW, or {@code null} for one view without CASCADE and
	 * RESTRICT.
	 */
	static @Nullable SchemaChange planDrop(String sql) throws SQLException {
		DropList drop = DropList.of(sql, DROP);
		if (drop.names().size() == 1 && !drop.cascades() && !drop.restricts()
				&& !sql.toUpperCase(Locale.ROOT).endsWith("EXISTS")) {
			return null;
		}
		return (session) -> {
			Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			for (String name : drop.names()) {
				if (!StoredObject.where(session, "name = ? COLLATE NOCASE", name).isEmpty()) {
					names.add(name);
				}
				session.executeWithoutRules(DROP + (drop.conditional() ? " IF EXISTS " : " ") + Quoting.name(name));
			}
			dropDependents(session, names, drop.cascades());
		};
	}

	/**
	 * A view depends on a dropped one if it has its name, and can no longer be read.
	 */
	private static void dropDependents(SchemaSession session, Set<String> dropped, boolean cascades)
			throws SQLException {
		for (StoredObject view : StoredObject.where(session, "type = 'view'")) {
			if (!dropped.contains(view.name())
					&& SqlTokens.all(view.sql()).stream().anyMatch((token) -> dropped.contains(token.name()))
					&& !isReadable(session, view)) {
				if (!cascades) {
					throw SqlExceptions.syntax("The view \"" + view.name() + "\" depends on a view that would be "
							+ "dropped: drop it first, or write CASCADE", "2BP01");
				}
				session.executeWithoutRules(DROP + " " + Quoting.name(view.name()));
				dropped.add(view.name());
				dropDependents(session, dropped, true);
			}
		}
	}

	private static boolean isReadable(SchemaSession session, StoredObject view) throws SQLException {
		try {
			session.rows("SELECT 1 FROM pragma_table_info(?)", view.name());
			return true;
		}
		catch (SQLSyntaxErrorException ex) {
			return false;
		}
	}

}
