package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writers of a table take turns if a trigger of SQLite searches it for
 * conflicting rows, as in
 * {@code WHEN EXISTS (SELECT 1 FROM stay …) BEGIN SELECT RAISE(ABORT, …); END}. Such a
 * trigger counts on one writer at a time, and would miss the rows of open transactions.
 * So a value of each written row first locks a key that stands for the table.
 * <p>
 * A trigger that takes a lock itself needs none. Neither does one that calls a function
 * of PostgreSQL, because it would have none there.
 */
final class SearchingTriggers {

	/**
	 * An advisory lock with two numbers has 32 bits in each, so it never names this key.
	 */
	private static final long KEYS_OF_TABLES = 1L << 41;

	private final @Nullable String lock;

	/**
	 * Create an instance.
	 * @param verb {@code INSERT} or {@code UPDATE}
	 */
	SearchingTriggers(Context context, @Nullable Table table, String verb) {
		this.lock = (table != null && context.target().rowLocks() && !context.isInSchema()
				&& table.otherTriggers().stream().anyMatch((trigger) -> searches(trigger, table.name(), verb)))
						? "dqlite_lock_key('UPDATE', 'WAIT', " + KEYS_OF_TABLES + ", "
								+ table.name().toLowerCase(Locale.ROOT).hashCode() + ")"
						: null;
	}

	private static boolean searches(String trigger, String table, String verb) {
		if (trigger.contains("/* raises: ") || trigger.contains("dqlite_lock_")) {
			return false;
		}
		List<SqlToken> tokens = SqlTokens.all(trigger);
		boolean raises = false;
		boolean reads = false;
		for (int i = 2; i < tokens.size(); i++) {
			SqlToken before = tokens.get(i - 1);
			raises |= before.is("RAISE") && tokens.get(i).is('(');
			reads |= tokens.get(i).name().equalsIgnoreCase(table)
					&& (before.is("JOIN") || before.is(',') || before.is("FROM") && !tokens.get(i - 2).is("DELETE"));
		}
		return raises && reads
				&& tokens.stream().takeWhile((token) -> !token.is("ON")).anyMatch((token) -> token.is(verb));
	}

	boolean apply() {
		return this.lock != null;
	}

	/**
	 * Return the SQL of a value that is written, behind the lock if there is one.
	 */
	String locking(String value) {
		return (this.lock != null) ? "CASE WHEN " + this.lock + " THEN " + value + " END" : value;
	}

}
