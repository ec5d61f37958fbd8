package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.io.IOException;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * One absence of a transaction from the node, from stepping aside to its repetition.
 */
public final class Aside {

	private final Survey survey;

	private final Witnesses witnesses;

	private final Counters counters;

	private final ReservedKeys keys = new ReservedKeys();

	/**
	 * Prepare to step aside. This changes nothing.
	 * @param recording the statements of the transaction
	 * @param exchanges the session in which it is open
	 * @param counters answers questions about earlier writes
	 * @throws NotRepeatableException if the transaction can't step aside
	 */
	public Aside(Recording recording, Exchanges exchanges, Counters counters)
			throws IOException, EngineException, NotRepeatableException {
		this.survey = new Survey(recording, exchanges);
		this.witnesses = new Witnesses(this.survey, exchanges);
		this.counters = counters;
	}

	/**
	 * End the transaction on the node, commit its bookkeeping, and reserve its keys.
	 * @param exchanges the session in which it is open
	 * @throws NotRepeatableException if the transaction is lost; the caller rolls back
	 */
	public void leave(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		new Rehearsal(this.survey, this.witnesses, exchanges, this.counters).run();
		boolean settled = false;
		for (Step step : this.survey.steps()) {
			Bookkeeping bookkeeping = step.bookkeeping();
			settled |= bookkeeping != null && bookkeeping.settle(exchanges);
		}
		if (this.keys.reserve(this.survey, exchanges) || settled) {
			exchanges.session().commit(exchanges.deadlines().get());
		}
		else {
			exchanges.session().rollback(exchanges.deadlines().get());
		}
	}

	/**
	 * Repeat the transaction.
	 * @param exchanges a session that has just begun a transaction with the write lock
	 * @param reserved whether only its inner transactions have written meanwhile
	 * @return the last inserted rowid if rows have got other keys, or {@code null}
	 * @throws NotRepeatableException if the effect differs; the caller rolls back
	 */
	public @Nullable Long resume(Exchanges exchanges, boolean reserved)
			throws IOException, EngineException, NotRepeatableException {
		Replay replay = new Replay(this.survey, exchanges, this.counters);
		Resumption resumption = new Resumption(this.survey, replay, exchanges, reserved);
		resumption.run();
		return resumption.hasMovedKeys() ? replay.rowid() : null;
	}

	/**
	 * Return the keys that the inner transactions must not generate.
	 */
	public ReservedKeys keys() {
		return this.keys;
	}

	/**
	 * Puts values in place of {@code last_insert_rowid()} and {@code changes()}.
	 */
	@FunctionalInterface
	public interface Counters {

		/**
		 * Return the statement with the values in place of the calls.
		 */
		SqlStatement answer(SqlStatement statement, long rowid, long changes);

	}

}
