package io.github.dqlite4j.jdbc.internal.script;

import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Finds the schema that a script creates for its tables. Whoever runs the script
 * announces the first one to the driver, which takes it for {@code public} if the
 * database does not record it.
 */
public final class CreateSchema {

	private CreateSchema() {
	}

	/**
	 * Return the schema that a statement creates.
	 * @return its name; {@code null} for {@code public} and for other statements
	 */
	public static @Nullable String nameIn(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		if (!tokens.skip("CREATE", "SCHEMA")) {
			return null;
		}
		tokens.skip("IF", "NOT", "EXISTS");
		tokens.skip("AUTHORIZATION");
		String name = tokens.takeName();
		return (name.isEmpty() || name.equalsIgnoreCase("public")) ? null : name;
	}

}
