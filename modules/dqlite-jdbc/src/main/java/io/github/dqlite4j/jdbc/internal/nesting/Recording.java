package io.github.dqlite4j.jdbc.internal.nesting;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The statements of the open transaction of a connection. This is the only class of its
 * package on the path of a statement: it copies parameters, and sends nothing.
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

	static final String START_NAME = "dqlite4j_start";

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

	private List<Step> steps = new ArrayList<>();

	/**
	 * The steps of the bookkeeping that is running.
	 */
	private @Nullable List<Step> own;

	private boolean started;

	private boolean isolated;

	private boolean locked;

	private boolean paused;

	private long length;

	private @Nullable String refusal;

	/**
	 * Start to record a transaction that may write.
	 * @param isolated whether it is more than READ COMMITTED
	 */
	public void start(boolean isolated) {
		this.started = true;
		this.isolated = isolated;
		this.locked = isolated;
	}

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
			refuse("it has run more than " + MAX_STATEMENTS + " statements");
		}
		else if (this.length > MAX_LENGTH) {
			refuse("its statements and parameters exceed " + MAX_LENGTH + " bytes");
		}
		else {
			this.locked |= statement.has(SqlStatement.Trait.LOCKS_ROWS);
			current().add(new Step(sql.equals(statement.sql()) ? statement : statement.withSql(sql), copy(parameters),
					this.locked));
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
			refuse("a text with several definitions has failed after some of them");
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
		return this.started && !this.paused && this.refusal == null;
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
		else if (outcome instanceof Response.Failure failure && FailureKind.of(failure) == FailureKind.CONSTRAINT) {
			violated();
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
	 * Note that the last statement has violated a constraint, unless it has succeeded.
	 */
	public void violated() {
		if (!this.paused && !current().isEmpty()) {
			last().violated();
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

	private Step last() {
		return current().get(current().size() - 1);
	}

	private List<Step> current() {
		return (this.own != null) ? this.own : this.steps;
	}

	/**
	 * Return the last key that the transaction has inserted into a table, if it has
	 * stepped aside since. The counter of the table may then have that of an inner one.
	 */
	public OptionalLong lastKeyBeforeAside(String table) {
		for (int i = this.steps.size() - 1; i >= 0; i--) {
			Step step = this.steps.get(i);
			if (step.count() > 0 && step.insertsInto(table)) {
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
	public void refuse(String reason) {
		if (isRecording()) {
			this.refusal = reason;
			this.steps = new ArrayList<>();
		}
	}

	boolean isIsolated() {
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
		boolean large = this.steps.stream().mapToLong(Step::count).sum() > MAX_ROWS;
		return large ? "it has changed more than " + MAX_ROWS + " rows" : this.refusal;
	}

	List<Step> steps() {
		return this.steps;
	}

}
