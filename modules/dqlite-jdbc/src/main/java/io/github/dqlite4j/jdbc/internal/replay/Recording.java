package io.github.dqlite4j.jdbc.internal.replay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The statements of the open transaction of a connection, for stepping aside and for a
 * replay after a failover. It is on the path of each statement: it copies parameters, and
 * sends nothing.
 */
public final class Recording {

	/**
	 * The most executions that are recorded.
	 */
	public static final int MAX_STATEMENTS = 10_000;

	/**
	 * The most rows that the statements may change.
	 */
	public static final int MAX_ROWS = 10_000;

	/**
	 * The most characters and bytes of statements and parameters.
	 */
	public static final int MAX_LENGTH = 8 * 1024 * 1024;

	public static final String START_NAME = "dqlite4j_start";

	/**
	 * Begins a recorded transaction like BEGIN. A rollback to this savepoint undoes
	 * everything, but keeps the write lock.
	 */
	public static final String START_SQL = "SAVEPOINT " + START_NAME;

	/**
	 * The request for {@link #START_SQL}.
	 */
	public static final Request START = Request.execute(START_SQL, Parameters.NONE);

	private static final int VALUE_LENGTH = 8;

	private static final String MANY_ROWS = "it has changed more than " + MAX_ROWS + " rows";

	private List<Step> steps = new ArrayList<>();

	/**
	 * The steps of the bookkeeping that is running.
	 */
	private @Nullable List<Step> own;

	private boolean started;

	private boolean replayOnly;

	private boolean explicitLock;

	private boolean countersRead;

	private boolean sequenceUsed;

	private boolean clockUsed;

	private @Nullable String startTime;

	private Set<String> statementTimes = new HashSet<>();

	private boolean isolated;

	private boolean ignoresQueries;

	private boolean locked;

	private boolean paused;

	private boolean lookingUpKeys;

	private long length;

	private @Nullable String refusal;

	private @Nullable Refusal replayRefusal;

	private String replayClause = "";

	/**
	 * Note how a transaction begins, and start to record it if it may write.
	 * @param isolated whether it is more than READ COMMITTED
	 */
	public void start(boolean readOnly, boolean isolated) {
		this.started = !readOnly;
		this.isolated = isolated;
		this.locked = isolated;
		this.ignoresQueries = readOnly && !isolated;
	}

	/**
	 * Return whether the transaction is read-only with READ COMMITTED. That level allows
	 * each query to see newer commits, so a replay only needs its savepoints.
	 */
	public boolean ignoresQueries() {
		return this.ignoresQueries;
	}

	/**
	 * Start to record a transaction that never steps aside: a read-only one, or one that
	 * the driver begins for a batch.
	 */
	public void startForReplay() {
		this.replayOnly = true;
	}

	/**
	 * Return whether the transaction may step aside, and so begins with {@link #START}.
	 */
	public boolean isStarted() {
		return this.started;
	}

	/**
	 * Forget the transaction.
	 */
	public void end() {
		if (!this.steps.isEmpty()) {
			this.steps = new ArrayList<>();
		}
		if (this.own != null) {
			this.own.clear();
		}
		this.started = false;
		this.replayOnly = false;
		this.isolated = false;
		this.ignoresQueries = false;
		this.explicitLock = false;
		this.countersRead = false;
		this.sequenceUsed = false;
		this.clockUsed = false;
		this.startTime = null;
		if (!this.statementTimes.isEmpty()) {
			this.statementTimes = new HashSet<>();
		}
		this.replayRefusal = null;
		this.length = 0;
		this.refusal = null;
	}

	/**
	 * Add a statement, which counts as failed until its outcome is added.
	 * @param statement the statement
	 * @param sql the text that is sent
	 * @param parameters its values, which are copied
	 */
	public void add(SqlStatement statement, String sql, Parameters parameters) {
		if (!isRecording()) {
			return;
		}
		this.length += sql.length() + parameters.length() + (long) VALUE_LENGTH * parameters.count();
		if (this.steps.size() >= MAX_STATEMENTS) {
			refuse(Refusal.TOO_LARGE, "it has run more than " + MAX_STATEMENTS + " statements");
		}
		else if (this.length > MAX_LENGTH) {
			refuse(Refusal.TOO_LARGE, "its statements and parameters exceed " + MAX_LENGTH + " bytes");
		}
		else {
			this.locked |= statement.has(SqlStatement.Trait.LOCKS_ROWS);
			this.explicitLock |= statement.has(SqlStatement.Trait.LOCKS_ROWS);
			current().add(new Step(sql.equals(statement.sql()) ? statement : statement.withSql(sql), copy(parameters),
					this.locked));
			last().schemaVersion(parameters.schemaVersion());
			last().keyLookup(this.lookingUpKeys);
		}
	}

	/**
	 * Add the executions of a batch with their outcomes.
	 */
	public void add(SqlStatement statement, String sql, List<Parameters> batch, List<Response> outcomes) {
		for (int i = 0; i < batch.size() && isRecording(); i++) {
			add(statement, sql, batch.get(i));
			told(outcomes.get(i));
		}
	}

	/**
	 * Add definitions that were sent together.
	 * @param statements the definitions
	 * @param texts the text that was sent for each
	 * @param defined whether all have succeeded
	 */
	public void addDefinitions(List<SqlStatement> statements, List<String> texts, boolean defined) {
		if (!defined) {
			refuse(Refusal.DDL, "a text with several definitions has failed after some of them");
		}
		for (int i = 0; i < statements.size(); i++) {
			add(statements.get(i), texts.get(i), Parameters.NONE);
			told(new Response.Result(0, 0));
		}
	}

	/**
	 * Add a savepoint that the application had set before the first write, which may be
	 * one of bookkeeping.
	 */
	public void addEarlySavepoint(SqlStatement savepoint, Response.Result result) {
		List<Step> running = this.own;
		this.own = null;
		add(savepoint, savepoint.sql(), Parameters.NONE);
		told(result);
		this.own = running;
	}

	/**
	 * Run {@link Bookkeeping}, and add it as one step if it has changed a row.
	 */
	public <T extends @Nullable Object> T runAndAdd(String table, Bookkeeping.Work<T> work) throws SQLException {
		if (this.own != null || this.paused) {
			return work.run();
		}
		List<Step> ran = new ArrayList<>();
		long before = this.length;
		this.own = ran;
		try {
			return work.run();
		}
		finally {
			this.own = null;
			if (isRecording() && ran.stream().anyMatch((step) -> step.count() > 0)) {
				this.steps.add(Step.of(new Bookkeeping(table, ran.stream().filter(Step::hasSucceeded).toList())));
			}
			else {
				this.length = Math.min(before, this.length);
			}
		}
	}

	/**
	 * Run an action, and add it in place of its statements.
	 */
	public void runAndAdd(RepeatableAction action) throws SQLException {
		runUnrecorded(action);
		if (isRecording()) {
			this.steps.add(Step.of(() -> runUnrecorded(action)));
		}
	}

	private void runUnrecorded(RepeatableAction action) throws SQLException {
		boolean before = this.paused;
		this.paused = true;
		try {
			action.run();
		}
		finally {
			this.paused = before;
		}
	}

	private boolean isRecording() {
		return (this.started || this.replayOnly) && !this.paused && this.refusal == null;
	}

	private static Parameters copy(Parameters parameters) {
		@Nullable Object[] values = new Object[parameters.count()];
		for (int i = 0; i < values.length; i++) {
			Object value = parameters.value(i);
			values[i] = (value instanceof byte[] bytes) ? bytes.clone() : value;
		}
		return Parameters.of(values);
	}

	/**
	 * Add the outcome of the last statement.
	 */
	public void told(Response outcome) {
		if (isRecording() && outcome instanceof Response.Result result) {
			last().told(result);
		}
		else if (outcome instanceof Response.Failure failure) {
			failed(new EngineException(failure));
		}
	}

	/**
	 * Add the rows of the last statement, of which none was read yet.
	 */
	public void told(RowStream rows) {
		if (isRecording()) {
			last().told(rows);
		}
	}

	/**
	 * Note that a statement has failed. A violated constraint belongs to the last one,
	 * unless that has succeeded.
	 */
	public void failed(EngineException failure) {
		if (this.ignoresQueries) {
			return;
		}
		if (failure.kind() == FailureKind.CONSTRAINT && !this.paused && !current().isEmpty()) {
			last().violated(String.valueOf(failure.getMessage()));
		}
		// these two do not depend on rows, and the driver causes them itself
		else if (failure.code() != FailureKind.SCHEMA_CHANGED_CODE
				&& !String.valueOf(failure.getMessage()).startsWith("no such table")) {
			refuseReplay(Refusal.FAILED_STATEMENT, "one of its statements has failed");
		}
	}

	/**
	 * Note a lock that no recorded statement shows, such as {@code BEGIN IMMEDIATE}.
	 */
	public void lockedExplicitly() {
		this.explicitLock = true;
	}

	/**
	 * Return whether the application has asked for a lock.
	 */
	public boolean hasExplicitLock() {
		return this.explicitLock;
	}

	/**
	 * Note a PRAGMA, which is not recorded as a step.
	 */
	public void addPragma() {
		if (this.own == null) {
			refuseReplay(Refusal.DDL, "it has run a PRAGMA");
		}
	}

	/**
	 * Note that the application has asked for an earlier ID, as with {@code currval}.
	 */
	public void countersRead() {
		this.countersRead = isRecording();
	}

	public boolean areCountersRead() {
		return this.countersRead;
	}

	/**
	 * Note that this transaction, or the one that is about to begin, has got a value of a
	 * sequence.
	 */
	public void sequenceUsed() {
		this.sequenceUsed = true;
	}

	public boolean hasUsedSequence() {
		return this.sequenceUsed;
	}

	/**
	 * Note that a statement gets a time as a parameter.
	 * @param start the time of the transaction
	 * @param ofStatement the later time that it gets in place of that, or {@code null}
	 */
	public void clockUsed(String start, @Nullable String ofStatement) {
		this.startTime = start;
		if (ofStatement == null) {
			this.clockUsed = true;
		}
		else if (isRecording()) {
			this.statementTimes.add(ofStatement);
		}
	}

	public boolean hasUsedClock() {
		return this.clockUsed;
	}

	public @Nullable String startTime() {
		return this.startTime;
	}

	/**
	 * Bind NULL for the times of statements, so that the engine reads its clock.
	 */
	public void forgetStatementTimes() {
		for (Step step : this.steps) {
			Parameters parameters = step.parameters();
			step.parameters(Parameters.of(IntStream.range(0, parameters.count())
				.mapToObj(parameters::value)
				.map((value) -> this.statementTimes.contains(value) ? null : value)
				.toArray()));
		}
	}

	/**
	 * Note that the last {@link Bookkeeping} has taken IDs for the application.
	 */
	public void idsTaken(long first, long last) {
		Bookkeeping taking = (isRecording() && !current().isEmpty()) ? last().bookkeeping() : null;
		if (taking != null) {
			taking.took(first, last);
		}
	}

	/**
	 * Note that the application gets the rowids of the last executions.
	 */
	public void keysRead(int executions) {
		for (int i = Math.max(this.steps.size() - executions, 0); i < this.steps.size(); i++) {
			this.steps.get(i).keyRead();
		}
	}

	/**
	 * Run the query of a {@link KeyLookup}.
	 */
	public void lookUpKeys(RepeatableAction lookup) throws SQLException {
		this.lookingUpKeys = true;
		try {
			lookup.run();
		}
		finally {
			this.lookingUpKeys = false;
		}
	}

	private Step last() {
		return current().get(current().size() - 1);
	}

	private List<Step> current() {
		return (this.own != null) ? this.own : this.steps;
	}

	/**
	 * Return the last key that the transaction has inserted into a table, if it has
	 * stepped aside or was replayed since. The counter of the table may then have that of
	 * another one.
	 */
	public OptionalLong lastKeyBeforeAside(String table) {
		for (int i = this.steps.size() - 1; i >= 0; i--) {
			Step step = this.steps.get(i);
			if (table.equalsIgnoreCase(step.insertedTable())) {
				Long replayed = step.replayedKey();
				if (replayed != null) {
					return OptionalLong.of(replayed);
				}
				Effect effect = step.effect();
				Table.Name target = (effect != null) ? effect.target() : null;
				return (effect != null && target != null) ? effect.insertedKeys(target).max() : OptionalLong.empty();
			}
		}
		return OptionalLong.empty();
	}

	/**
	 * Stop recording, because the transaction can't be repeated.
	 * @param reason a clause that says why
	 */
	public void refuse(Refusal kind, String reason) {
		refuseReplay(kind, reason);
		if (isRecording()) {
			this.refusal = reason;
			this.steps = new ArrayList<>();
		}
	}

	/**
	 * Rule out a replay after a failover. The transaction can still step aside.
	 * @param reason a clause that says why
	 */
	public void refuseReplay(Refusal kind, String reason) {
		if (isRecording() && this.replayRefusal == null) {
			this.replayRefusal = kind;
			this.replayClause = reason;
		}
	}

	/**
	 * Return the steps, with those of bookkeeping that is running.
	 * @throws NotRepeatableException if they are not all that the transaction has done
	 */
	public List<Step> stepsToReplay() throws NotRepeatableException {
		if (this.replayRefusal != null) {
			throw new NotRepeatableException(this.replayRefusal, this.replayClause);
		}
		if (!isRecording()) {
			throw new NotRepeatableException(Refusal.VERSIONS, "it has used version control");
		}
		if (hasManyRows()) {
			throw new NotRepeatableException(Refusal.TOO_LARGE, MANY_ROWS);
		}
		return (this.own != null) ? Stream.concat(this.steps.stream(), this.own.stream()).toList() : this.steps;
	}

	private boolean hasManyRows() {
		return this.steps.stream().mapToLong(Step::count).sum() > MAX_ROWS;
	}

	public boolean isIsolated() {
		return this.isolated;
	}

	/**
	 * Return why the transaction can't be repeated, as far as that is known without the
	 * node.
	 * @return a clause, or {@code null}
	 */
	public @Nullable String refusal() {
		if (!this.started) {
			return "it is not recorded";
		}
		return hasManyRows() ? MANY_ROWS : this.refusal;
	}

	List<Step> steps() {
		return this.steps;
	}

}
