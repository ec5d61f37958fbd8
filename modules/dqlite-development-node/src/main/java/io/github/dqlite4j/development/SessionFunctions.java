package io.github.dqlite4j.development;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.sqlite.Function;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.sqlite.SqlFunction;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.protocol.ProtocolException;

/**
 * The SQL functions whose answers come from the session: its clock, its time zone, and
 * the purpose of its statement. The engine's {@code session_functions.h} has their rules.
 */
final class SessionFunctions {

	/** SQLITE_DIRECTONLY, which keeps a function out of stored schemas. */
	private static final int DIRECT_ONLY = 0x80000;

	/** SQLITE_INNOCUOUS, which admits a function to a schema that is not trusted. */
	private static final int INNOCUOUS = 0x200000;

	private static final Pattern CHECK_OF_ROWS = Pattern.compile("(?i)(integrity|quick)_check");

	private static final Pattern WRITE_OF_OLD_ROWS = Pattern
		.compile("(?is)(?>\\s++|/\\*.*?\\*/)*+(INSERT|UPDATE) /\\* recheck \\*/");

	/** The year 10000, in microseconds. */
	private static final long END_OF_TIMES = 253_402_300_800_000_000L;

	private byte @Nullable [] zone;

	private @Nullable String toldTime;

	private @Nullable SqliteStatement statement;

	private @Nullable Boolean isRecheck;

	private @Nullable String statementTime;

	/** Whether the statement's time has stood for that of the transaction. */
	private boolean lendsTime;

	/** What an earlier statement of the open transaction has lent. */
	private @Nullable String usedTime;

	SessionFunctions(Connection connection) throws SQLException {
		add(connection, "now", DIRECT_ONLY | Function.FLAG_DETERMINISTIC, (x) -> statementTime());
		add(connection, "used_time", DIRECT_ONLY, (x) -> this.usedTime);
		add(connection, "statement_time", INNOCUOUS, (x) -> statementTime());
		add(connection, "transaction_time", INNOCUOUS, (x) -> transactionTime());
		add(connection, "session_zone", INNOCUOUS, (x) -> zone());
		add(connection, "is_recheck", INNOCUOUS, (x) -> isRecheck() ? 1L : 0L);
	}

	private static void add(Connection connection, String name, int flags, SqlFunction.Body body) throws SQLException {
		Function.create(connection, "dqlite_" + name, new SqlFunction(0, body), 0, flags);
	}

	/**
	 * Take the time of the client's transaction, and perhaps a new zone. What is
	 * malformed counts as unknown.
	 */
	void told(RequestBody request) {
		try {
			long micros = request.getLong();
			this.toldTime = (micros > 0 && micros < END_OF_TIMES)
					? TemporalText.of(Instant.EPOCH.plus(micros, ChronoUnit.MICROS)) : null;
			this.zone = request.hasMore() ? request.getBlob() : this.zone;
		}
		catch (ProtocolException ex) {
			this.zone = null;
		}
	}

	void statementBegins(SqliteStatement running) {
		this.statement = running;
		this.isRecheck = null;
		this.statementTime = null;
	}

	void statementEnded(boolean inTransaction) {
		this.usedTime = !inTransaction ? null : this.lendsTime ? this.statementTime : this.usedTime;
		this.lendsTime = false;
	}

	private String statementTime() {
		if (this.statementTime == null) {
			this.statementTime = TemporalText.of(Instant.now().truncatedTo(ChronoUnit.MICROS));
		}
		return this.statementTime;
	}

	private String transactionTime() {
		String known = (this.toldTime != null) ? this.toldTime : this.usedTime;
		this.lendsTime = known == null;
		return (known != null) ? known : statementTime();
	}

	private byte[] zone() throws SQLException {
		if (this.zone == null) {
			throw SqlExceptions.data(
					"A CHECK, default or trigger needs the time zone of the client that writes, and this one has sent"
							+ " none. Write with the driver of this release",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		return this.zone;
	}

	/**
	 * The node itself writes no new rows.
	 */
	private boolean isRecheck() throws SQLException {
		if (this.isRecheck == null) {
			SqliteStatement running = this.statement;
			this.isRecheck = running == null
					|| (running.isWriting() ? WRITE_OF_OLD_ROWS.matcher(running.sql()).lookingAt()
							: CHECK_OF_ROWS.matcher(running.sql()).find());
		}
		return this.isRecheck;
	}

}
