package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * What a database must know in later scripts, and SQLite has no place for: rows of the
 * table {@code dqlite_definition}, which is created with the first one. Each has the
 * statement that would define its object again.
 *
 * @param session the connection
 * @param kind {@code type}, {@code function} or {@code owner}
 */
public record StoredDefinitions(SchemaSession session, String kind) {

	private static final String CREATE = """
			CREATE TABLE IF NOT EXISTS main.dqlite_definition (
				kind TEXT NOT NULL,
				name TEXT NOT NULL COLLATE NOCASE,
				definition TEXT NOT NULL,
				PRIMARY KEY (kind, name)
			)""";

	private boolean exists() throws SQLException {
		return !this.session.rows(ObjectQueries.named("dqlite_definition")).isEmpty();
	}

	public @Nullable String find(String name) throws SQLException {
		List<String> found = exists() ? this.session
			.texts("SELECT definition FROM main.dqlite_definition WHERE kind = ? AND name = ?", this.kind, name)
				: List.of();
		return found.isEmpty() ? null : found.get(0);
	}

	public List<String> all() throws SQLException {
		return exists() ? this.session.texts("SELECT definition FROM main.dqlite_definition WHERE kind = ?", this.kind)
				: List.of();
	}

	public void put(String name, String definition) throws SQLException {
		if (!exists()) {
			this.session.executeStored(List.of(CREATE));
		}
		remove(name);
		this.session.executeStored(List.of("INSERT INTO main.dqlite_definition VALUES (" + Quoting.literal(this.kind)
				+ ", " + Quoting.literal(name) + ", " + Quoting.literal(definition) + ")"));
	}

	public void remove(String name) throws SQLException {
		if (find(name) != null) {
			this.session.executeStored(List.of("DELETE FROM main.dqlite_definition WHERE kind = "
					+ Quoting.literal(this.kind) + " AND name = " + Quoting.literal(name)));
		}
	}

}
