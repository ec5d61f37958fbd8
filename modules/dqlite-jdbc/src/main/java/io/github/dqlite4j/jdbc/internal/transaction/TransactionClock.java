package io.github.dqlite4j.jdbc.internal.transaction;

import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * The time at which a transaction or one of its statements began, by the clock of the
 * leader. The clocks of clients may differ, so the leader is asked when a statement first
 * needs the time.
 */
public final class TransactionClock {

	public static final SqlStatement QUERY = SqlParser.parse(SqlParser.verbatim("SELECT dqlite_now()")).get(0);

	private final Recording recording;

	private long startNanos;

	private @Nullable String time;

	/**
	 * What the leader has answered.
	 */
	private Instant answer = Instant.EPOCH;

	private long answerNanos;

	/**
	 * The microseconds from the answer to the time of the last statement.
	 */
	private long statementMicros;

	TransactionClock(Recording recording) {
		this.recording = recording;
	}

	void start() {
		this.startNanos = System.nanoTime();
		this.time = null;
	}

	/**
	 * Return the time as it is stored. The question takes no snapshot, and is not
	 * recorded for repeating the transaction.
	 */
	public String time(boolean ofStatement, Retry retry, SessionHolder sessions, Deadline deadline)
			throws SQLException {
		if (this.time == null) {
			this.time = retry.run(false, deadline, (session) -> {
				// measured before the question, so that the time is not before what the
				// client did earlier
				long passed = System.nanoTime() - this.startNanos;
				RowStream rows = session.query(QUERY.sql(), Parameters.NONE,
						() -> sessions.timeouts().ofExchange(deadline));
				rows.next();
				this.answer = TemporalText.parse(rows.row().getText(0)).offsetDateTime().toInstant();
				this.answerNanos = System.nanoTime();
				this.statementMicros = 0;
				rows.close();
				return TemporalText.of(this.answer.minusNanos(passed).truncatedTo(ChronoUnit.MICROS));
			});
		}
		String statementTime = ofStatement ? nextStatementTime() : null;
		this.recording.clockUsed(this.time, statementTime);
		return (statementTime != null) ? statementTime : this.time;
	}

	/**
	 * Each statement gets a later time than the one before. It is counted from the
	 * arrival of the answer, so that it does not lie in the leader's future.
	 */
	private String nextStatementTime() {
		this.statementMicros = Math.max(this.statementMicros + 1,
				TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - this.answerNanos));
		return TemporalText.of(this.answer.plus(this.statementMicros, ChronoUnit.MICROS));
	}

}
