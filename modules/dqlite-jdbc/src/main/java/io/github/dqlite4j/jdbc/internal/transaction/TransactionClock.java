package io.github.dqlite4j.jdbc.internal.transaction;

import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;

/**
 * The time at which a transaction or one of its statements began, by the clock of the
 * leader. The clocks of clients may differ, so the leader is asked when a statement first
 * needs the time. A CHECK or trigger gets the same time from the node.
 */
public final class TransactionClock {

	public static final SqlStatement QUERY = SqlParser.parse(SqlParser.verbatim("SELECT dqlite_now()")).get(0);

	/**
	 * Also asks for the time that a CHECK or trigger of the transaction has got already.
	 */
	private static final String QUERY_IN_TRANSACTION = QUERY.sql() + ", dqlite_used_time()";

	private final Recording recording;

	private long startNanos;

	private @Nullable String time;

	/**
	 * The same as microseconds since 1970, or 0.
	 */
	private long micros;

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
		this.micros = 0;
	}

	/**
	 * Let the node know the zone of this JVM, and the time if the transaction has one.
	 * That costs no round trip.
	 * @param inTransaction whether the next statement belongs to the transaction
	 */
	void present(Session session, boolean inTransaction) {
		session.tellClock(inTransaction ? this.micros : 0, Zones.table(ZoneId.systemDefault()));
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
				boolean mayBeUsed = session.hasForms() && session.isInTransaction();
				RowStream rows = session.query(mayBeUsed ? QUERY_IN_TRANSACTION : QUERY.sql(), Parameters.NONE,
						() -> sessions.timeouts().ofExchange(deadline));
				rows.next();
				this.answer = instant(rows.row(), 0);
				this.answerNanos = System.nanoTime();
				this.statementMicros = 0;
				Instant start = (mayBeUsed && rows.row().type(1) != ValueType.NULL) ? instant(rows.row(), 1)
						: this.answer.minusNanos(passed).truncatedTo(ChronoUnit.MICROS);
				rows.close();
				this.micros = TimeUnit.SECONDS.toMicros(start.getEpochSecond())
						+ start.get(ChronoField.MICRO_OF_SECOND);
				return TemporalText.of(start);
			});
		}
		String statementTime = ofStatement ? nextStatementTime() : null;
		this.recording.clockUsed(this.time, statementTime);
		return (statementTime != null) ? statementTime : this.time;
	}

	private static Instant instant(RowBatch row, int column) {
		return TemporalText.parse(row.getText(column)).offsetDateTime().toInstant();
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
