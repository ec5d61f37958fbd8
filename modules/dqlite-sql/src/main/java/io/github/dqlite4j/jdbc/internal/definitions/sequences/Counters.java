package io.github.dqlite4j.jdbc.internal.definitions.sequences;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.CounterQueries;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Sets the counter from which a table takes its next id. SQLite keeps it in
 * {@code sqlite_sequence}.
 */
public final class Counters {

	private Counters() {
	}

	/**
	 * Let the counter of a table continue with an id, unless it is beyond it.
	 */
	public static void raise(SchemaSession session, StoredTable table, long next) throws SQLException {
		if (next > 1) {
			String counters = table.schema() + ".sqlite_sequence";
			String name = Quoting.literal(table.name());
			session
				.executeStored(List.of("DELETE FROM " + counters + " WHERE name = " + name + " AND seq < " + (next - 1),
						"INSERT INTO " + counters + " SELECT " + name + ", " + (next - 1)
								+ " WHERE NOT EXISTS (SELECT 1 FROM " + counters + " WHERE name = " + name + ")"));
		}
	}

	/**
	 * Let the ids of an empty table start again.
	 */
	public static void reset(SchemaSession session, StoredTable table) throws SQLException {
		TableDefinition definition = table.definition();
		if (definition.hasCounter()) {
			session.executeStored(CounterQueries.restart(table.schema(), table.name()));
			raise(session, table, StoredIdentity.firstId(definition));
		}
		for (String sequence : OwnedSequences.ownedBy(session, table.name())) {
			session.execute("ALTER SEQUENCE " + Quoting.name(sequence) + " RESTART");
		}
	}

}
