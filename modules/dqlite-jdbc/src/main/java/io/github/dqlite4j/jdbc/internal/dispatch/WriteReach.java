package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.definitions.constraints.ReachedKeys;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.Suspect.Change;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * What a write does to its table.
 *
 * @param table the table or view
 * @param changes what it may do to the rows
 */
record WriteReach(ObjectName table, Set<Change> changes) {

	/**
	 * Read a statement as it is sent.
	 * @return {@code null} if it is no INSERT, UPDATE or DELETE
	 */
	static @Nullable WriteReach of(SqlStatement sent) throws SQLException {
		Statement tree = StatementParser.read(sent.sql()).tree();
		if (tree instanceof Statement.Insert insert) {
			return of(insert.target(), (insert.upserts().isEmpty() && !sent.words().contains("REPLACE"))
					? EnumSet.of(Change.ADDS) : EnumSet.allOf(Change.class));
		}
		return (tree instanceof Statement.Change change)
				? of(change.target(),
						change.assignments().isEmpty() ? EnumSet.of(Change.REMOVES) : EnumSet.allOf(Change.class))
				: null;
	}

	private static WriteReach of(Query.Source target, Set<Change> changes) {
		return new WriteReach(
				new ObjectName(Objects.toString(target.schema(), "").toLowerCase(Locale.ROOT), target.name()), changes);
	}

	/**
	 * Find the foreign keys around the table, and around those that its triggers and
	 * cascades may change.
	 */
	ReachedKeys keys(SchemaSession session) throws SQLException {
		boolean removes = this.changes.contains(Change.REMOVES);
		ReachedKeys keys = new ReachedKeys(new StoredSchema(session));
		keys.add(this.table, this.changes);
		for (String other : SideEffects.of(session, this.table.text(), removes, removes)) {
			keys.add(new ObjectName("", other), EnumSet.allOf(Change.class));
		}
		return keys;
	}

}
