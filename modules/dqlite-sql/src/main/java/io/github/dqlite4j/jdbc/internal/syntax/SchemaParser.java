package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Parses the statements that create, choose, change and drop schemas.
 */
final class SchemaParser {

	private final Cursor cursor;

	SchemaParser(Cursor cursor) {
		this.cursor = cursor;
	}

	/**
	 * Read a statement, or return {@code null} and read nothing if none of these follows.
	 */
	Definition.@Nullable OfSchemas statement() throws SQLException {
		Cursor.Mark start = this.cursor.mark();
		Definition.OfSchemas statement = read();
		if (statement == null || !this.cursor.isAtEnd()) {
			this.cursor.returnTo(start);
			return null;
		}
		return statement;
	}

	private Definition.@Nullable OfSchemas read() throws SQLException {
		int all = this.cursor.remaining();
		if (this.cursor.skip("CREATE", "SCHEMA")) {
			this.cursor.skip("IF", "NOT", "EXISTS");
			this.cursor.skip("AUTHORIZATION");
			String name = name("CREATE SCHEMA");
			this.cursor.skipTo(Set.of("CREATE"));
			return new Definition.CreateSchema(name);
		}
		if (this.cursor.skip("DROP", "SCHEMA")) {
			boolean conditional = this.cursor.skip("IF", "EXISTS");
			List<String> names = names("DROP SCHEMA");
			this.cursor.skip("RESTRICT");
			return new Definition.DropSchemas(names, conditional, this.cursor.skip("CASCADE"));
		}
		if (this.cursor.skip("ALTER", "SCHEMA")) {
			String name = name("ALTER SCHEMA");
			return this.cursor.skip("RENAME", "TO") ? new Definition.RenameSchema(name, name("ALTER SCHEMA")) : null;
		}
		if (all > 5 && this.cursor.isAt(all - 3, "SET", "SCHEMA") && this.cursor.skip("ALTER")) {
			return move();
		}
		if (this.cursor.skip("USE")) {
			return new Definition.UseSchema(name("USE"));
		}
		if (this.cursor.skip("RESET", "SEARCH_PATH") || this.cursor.skip("RESET", "ALL")) {
			return new Definition.SetPath(List.of(), false);
		}
		return this.cursor.skip("SET") ? path() : null;
	}

	private Definition.@Nullable OfSchemas move() throws SQLException {
		String object = this.cursor.operator();
		if (!this.cursor.skipAny(Set.of("TABLE", "VIEW", "SEQUENCE", "TYPE", "FUNCTION"))) {
			return null;
		}
		boolean conditional = this.cursor.skip("IF", "EXISTS");
		this.cursor.skip("ONLY");
		String name = name("ALTER " + object);
		this.cursor.takeItems();
		return this.cursor.skip("SET", "SCHEMA")
				? new Definition.MoveToSchema(object, name, conditional, name("SET SCHEMA")) : null;
	}

	private Definition.@Nullable OfSchemas path() throws SQLException {
		boolean local = this.cursor.skip("LOCAL");
		this.cursor.skip("SESSION");
		if (!this.cursor.skipAny(Set.of("SEARCH_PATH", "SCHEMA"))) {
			return null;
		}
		if (!this.cursor.skip('=')) {
			this.cursor.skip("TO");
		}
		return new Definition.SetPath(this.cursor.skip("DEFAULT") ? List.of() : names("SET search_path"), local);
	}

	private List<String> names(String statement) throws SQLException {
		List<String> names = new ArrayList<>();
		do {
			names.add(name(statement));
		}
		while (this.cursor.skip(','));
		return names;
	}

	private String name(String statement) throws SQLException {
		return this.cursor.identifier(statement).text().toLowerCase(Locale.ROOT);
	}

}
