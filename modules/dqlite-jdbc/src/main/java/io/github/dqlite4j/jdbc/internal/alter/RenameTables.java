package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * MySQL's RENAME TABLE.
 *
 * @param names the tables
 * @param newNames their new names
 */
record RenameTables(List<Name> names, List<String> newNames) implements SchemaChange {

	/**
	 * Read the rest of the statement.
	 * @return the statement, or {@code null} if it is malformed
	 */
	static @Nullable RenameTables read(SqlTokens tokens) {
		RenameTables statement = new RenameTables(new ArrayList<>(), new ArrayList<>());
		do {
			statement.names.add(Name.take(tokens));
			statement.newNames.add(tokens.skip("TO") ? tokens.takeQualifiedName() : "");
		}
		while (tokens.skip(','));
		return (tokens.isAtEnd() && !statement.newNames.contains("")) ? statement : null;
	}

	@Override
	public void run(SchemaSession session) throws SQLException {
		Catalog catalog = new Catalog(session);
		for (int i = 0; i < this.names.size(); i++) {
			session.execute("ALTER TABLE " + catalog.get(this.names.get(i)).qualified() + " RENAME TO "
					+ Quoting.name(this.newNames.get(i)));
		}
	}

}
