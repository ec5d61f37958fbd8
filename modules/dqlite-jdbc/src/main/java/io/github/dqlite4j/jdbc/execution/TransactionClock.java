package io.github.dqlite4j.jdbc.execution;

import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.protocol.Parameters;

/**
 * The time at which a transaction began, by the clock of the leader. The clocks of
 * clients may differ, so the leader is asked when a statement first needs the time.
 */
final class TransactionClock {

	static final SqlStatement QUERY = SqlParser.parse(SqlParser.verbatim("SELECT dqlite_now()")).get(0);

	private long startNanos;

	private @Nullable String time;

	void start() {
		this.startNanos = System.nanoTime();
		this.time = null;
	}

	/**
	 * Return the time as it is stored. The question takes no snapshot, and is not
	 * recorded for repeating the transaction.
	 */
	String time(Retry retry, SessionHolder sessions, Deadline deadline) throws SQLException {
		if (this.time == null) {
			this.time = retry.run(false, deadline, (session) -> {
				// measured before the question, so that the time is not before what the
				// client did earlier
				long passed = System.nanoTime() - this.startNanos;
				RowStream rows = session.query(QUERY.sql(), Parameters.NONE, () -> sessions.exchangeDeadline(deadline));
				rows.next();
				Instant now = TemporalText.parse(rows.row().getText(0)).offsetDateTime().toInstant();
				rows.close();
				return TemporalText.of(now.minusNanos(passed).truncatedTo(ChronoUnit.MICROS));
			});
		}
		return this.time;
	}

}
