package io.github.dqlite4j.jdbc.internal.replay;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Statements of the driver that move the counter of a table forward. They do not depend
 * on the rest of their transaction, and are committed when it steps aside, so that the
 * inner ones continue after its IDs.
 */
public final class Bookkeeping {

	private final String table;

	private List<Step> steps;

	private long firstId;

	private long lastId;

	Bookkeeping(String table, List<Step> steps) {
		this.table = table;
		this.steps = steps;
	}

	public String table() {
		return this.table;
	}

	void took(long first, long last) {
		this.firstId = first;
		this.lastId = last;
	}

	/**
	 * Return the first ID that it has taken for {@code nextval}, or 0 if it had another
	 * purpose.
	 */
	public long firstId() {
		return this.firstId;
	}

	public long lastId() {
		return this.lastId;
	}

	/**
	 * Drop the statements, because the counter is already past their IDs.
	 */
	public void skip() {
		this.steps = List.of();
	}

	public boolean isSettled() {
		return this.steps.isEmpty();
	}

	public void repeat(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		for (Step step : this.steps) {
			if (step.statement().kind().returnsRows()) {
				exchanges.rows(step.statement().sql(), step.parameters());
			}
			else {
				exchanges.session().execute(step.statement().sql(), step.parameters(), exchanges.deadlines().get());
			}
		}
	}

	/**
	 * Run the statements for the last time, in a transaction that was undone. If that has
	 * created the table, they remain a part of it.
	 * @return whether they have run, and must be committed
	 */
	public boolean settle(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		if (isSettled()
				|| exchanges.rows("SELECT 1 FROM pragma_table_info(" + Quoting.literal(this.table) + ")").isEmpty()) {
			return false;
		}
		repeat(exchanges);
		this.steps = List.of();
		return true;
	}

	/**
	 * Runs the statements the first time.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface Work<T extends @Nullable Object> {

		/**
		 * Run the statements on the connection of the transaction.
		 */
		T run() throws SQLException;

	}

}
