package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.definitions.changes.HistoryHazard;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.execution.Translated;
import io.github.dqlite4j.jdbc.internal.sequences.SequenceStatements;
import io.github.dqlite4j.jdbc.internal.sequences.SequenceValues;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.transaction.RowLocks;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.internal.translation.GeneratedValues;
import io.github.dqlite4j.jdbc.internal.translation.Translator;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of one connection. Texts, batches, the statements of a hook and the
 * steps of a change of the schema all pass {@link #dispatch}. The caller holds the lock
 * of the connection.
 */
public final class Runner {

	private final SessionHolder sessions;

	private final StatementExecutor executor;

	private final SchemaScope schemas;

	private final Translations translations;

	private final SequenceStatements sequences;

	private final SlowStatements slow;

	private final CaughtErrors errors;

	private final KeyChecks keyChecks;

	private final HistoryGuard history = new HistoryGuard(this);

	private volatile SharedState shared;

	private boolean textRolledBack;

	private @Nullable Consumer<SqlStatement> listener;

	/**
	 * Create a runner, which has no session yet.
	 * @param connectionLock the lock of the connection
	 */
	public Runner(Cluster cluster, Lock connectionLock) {
		this.shared = SharedState.of(cluster);
		this.sessions = new SessionHolder(cluster);
		this.executor = new StatementExecutor(this.sessions, connectionLock,
				(failure) -> new NamedViolations(this, Deadline.NEVER).ofCommit(failure));
		this.errors = new CaughtErrors(this.executor, cluster.options().abortOnError());
		this.keyChecks = new KeyChecks(this);
		this.executor.checkBeforeCommit(this.keyChecks::beforeCommit);
		this.schemas = new SchemaScope(this, () -> this.shared);
		this.translations = new Translations(this.executor, this.sessions, this.schemas, () -> this.shared);
		this.sequences = new SequenceStatements(this.executor, this::options,
				(statement, steps, deadline) -> SchemaStatements.run(this, statement, steps, deadline));
		this.slow = new SlowStatements(this.sessions, this.executor.transaction(), this.translations::knownTable);
	}

	/**
	 * Return the holder of the session.
	 */
	public SessionHolder sessions() {
		return this.sessions;
	}

	/**
	 * Return what sends the statements, and has the transaction.
	 */
	public StatementExecutor executor() {
		return this.executor;
	}

	/**
	 * Return what knows the failed statements of the transaction.
	 */
	public CaughtErrors errors() {
		return this.errors;
	}

	/**
	 * Note that the versions have opened the connection, and keep the history of what it
	 * changes.
	 */
	public void belongsToVersions() {
		this.history.belongsToVersions();
	}

	/**
	 * Set, release or roll back to a savepoint for a method of JDBC.
	 * @param hooked whether the connection has a hook
	 */
	public void savepoint(SqlStatement statement, boolean hooked) throws SQLException {
		this.errors.run(statement, hooked, () -> this.executor.execute(statement, Parameters.NONE, Deadline.NEVER));
	}

	/**
	 * Return what lets a test leave out rewrites.
	 */
	public RewriteSwitch rewriteSwitch() {
		return this.translations;
	}

	Translations translations() {
		return this.translations;
	}

	/**
	 * End what was set for the open transaction, as its commit would.
	 */
	public void endLocalSettings() throws SQLException {
		this.keyChecks.beforeCommit(Deadline.NEVER);
		this.sessions.settings().endLocal();
	}

	KeyChecks keyChecks() {
		return this.keyChecks;
	}

	SequenceValues sequenceValues() {
		return this.sequences.values();
	}

	SlowStatements slow() {
		return this.slow;
	}

	/**
	 * Note that the application has closed a result, which ends the time of its query.
	 */
	public void resultClosed() {
		this.slow.logEnded();
	}

	/**
	 * Return a number that changes when statements are translated for another schema.
	 */
	public long schemaGeneration() {
		return this.translations.generation();
	}

	ConnectionOptions options() {
		return this.sessions.cluster().options();
	}

	/**
	 * Return the search path.
	 */
	public SchemaScope schemas() {
		return this.schemas;
	}

	/**
	 * Run the statements of a text in order.
	 * @param results receives the result of each one that has run, and must be empty
	 */
	public void run(List<SqlStatement> text, Call call, List<Result> results) throws SQLException {
		this.sessions.threadUse().countStatement();
		if (!commitsTogether(text, call)) {
			runEach(text, call, results);
			return;
		}
		Atomically.run(this.executor, needsDefinitions(text, call), call.deadline(), () -> {
			runEach(text, call.from(Call.Origin.BATCH), results);
			return true;
		});
	}

	private boolean needsDefinitions(List<SqlStatement> text, Call call) throws SQLException {
		return DefinitionLock.isNeededBy(text, this.executor, call);
	}

	/**
	 * Run the statements of a text that is an entry of a batch, all or none.
	 * @param results receives the result of each one that has run, and must be empty
	 */
	public void runEntry(List<SqlStatement> text, Call call, List<Result> results) throws SQLException {
		if (!isScriptThatWrites(text)) {
			run(text, call, results);
			return;
		}
		this.sessions.threadUse().countStatement();
		if (fitsInTransaction(text, call)) {
			Atomically.runOrUndo(this.executor, call.deadline(), () -> {
				runEach(text, call.from(Call.Origin.BATCH), results);
				return true;
			});
			return;
		}
		try {
			runEach(text, call, results);
		}
		catch (SQLException ex) {
			// its own savepoints or COMMIT would release a savepoint around it
			Transaction transaction = this.executor.transaction();
			if (transaction.isActive() && transaction.isUsable()
					&& endsWithUncommittedWrite(text.subList(0, results.size()))) {
				transaction.broken(ex);
			}
			throw ex;
		}
	}

	private static boolean endsWithUncommittedWrite(List<SqlStatement> executed) {
		boolean uncommitted = false;
		for (SqlStatement statement : executed) {
			uncommitted = switch (statement.kind()) {
				case COMMIT, ROLLBACK -> false;
				default -> uncommitted || statement.needsWriteLock();
			};
		}
		return uncommitted;
	}

	/**
	 * Return whether the statements of a text are one transaction in auto-commit mode, as
	 * in PostgreSQL.
	 */
	private boolean commitsTogether(List<SqlStatement> text, Call call) {
		return !options().verbatim() && isScriptThatWrites(text) && fitsInTransaction(text, call);
	}

	private static boolean isScriptThatWrites(List<SqlStatement> text) {
		return text.size() > 1 && text.stream().anyMatch(SqlStatement::needsWriteLock);
	}

	/**
	 * A procedure of a hook may need a transaction of its own.
	 */
	private static boolean fitsInTransaction(List<SqlStatement> text, Call call) {
		return text.stream().allMatch((statement) -> {
			HookedStatements hook = call.hookFor(statement);
			return statement.fitsInTransaction() && !(hook != null && hook.returnsRows(statement));
		});
	}

	private void runEach(List<SqlStatement> text, Call call, List<Result> results) throws SQLException {
		try {
			SqlStatement all = (text.size() > 1 && text.get(0).kind() == StatementKind.DEFINITION) ? all(text) : null;
			if (all != null && this.errors.run(all, call.hook() != null,
					() -> this.slow.withLock(all, () -> defineTogether(text, limited(all, text.size(), call))))) {
				text.forEach((statement) -> results.add(Result.NO_CHANGES));
				return;
			}
			for (SqlStatement statement : text) {
				Result result = this.errors.run(statement, call.hook() != null,
						this.slow.timed(statement, 1, () -> dispatch(statement, limited(statement, 1, call))));
				results.add(result);
				if (mayHaveChanged(statement, result.updateCount())) {
					this.errors.wrote();
				}
			}
		}
		finally {
			if (results.size() < text.size()) {
				textFailed(text.subList(0, results.size()));
			}
		}
	}

	/**
	 * Apply {@code SET statement_timeout}. It spares a COMMIT, whose outcome would be in
	 * doubt, a rollback and savepoints.
	 */
	private Call limited(SqlStatement statement, int executions, Call call) {
		return switch (statement.kind()) {
			case COMMIT, ROLLBACK, SAVEPOINT -> call;
			default -> call.limitedBy(this.sessions.timeouts(), executions);
		};
	}

	private static SqlStatement all(List<SqlStatement> text) {
		return text.get(0).withSql(text.stream().map(SqlStatement::sql).collect(Collectors.joining("; ")));
	}

	private static boolean mayHaveChanged(SqlStatement statement, long count) {
		return statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH)
				|| (statement.kind().countsRows() ? count > 0 : statement.kind().writes());
	}

	/**
	 * A table that is defined by a query needs the tables before it to be translated.
	 */
	private boolean defineTogether(List<SqlStatement> text, Call call) throws SQLException {
		List<SqlStatement> definitions = new ArrayList<>();
		for (SqlStatement statement : text) {
			if (statement.kind() != StatementKind.DEFINITION || Translator.needsTables(statement)
					|| !this.executor.transaction().isBegun() || SchemaStatements.concerns(statement)
					|| call.hookFor(statement) != null || call.isObserved()
					|| this.history.hazardOf(statement, call) != null) {
				return false;
			}
			Translated translated = this.translations.of(statement, call.arguments(), call.deadline());
			if (translated.startsLater()) {
				return false;
			}
			definitions.add(translated.statement());
		}
		this.errors.wrote();
		return needsDefinitions(text, call) && this.schemas.areIndependent(text, call.deadline())
				&& this.executor.defineTogether(definitions, call.deadline());
	}

	/**
	 * Roll back the transaction of a text that has failed, if the text has begun it: its
	 * COMMIT will never run.
	 * @param executed the statements of the text before the one that failed
	 */
	private void textFailed(List<SqlStatement> executed) {
		boolean begun = false;
		for (SqlStatement statement : executed) {
			begun = switch (statement.kind()) {
				case BEGIN -> true;
				case COMMIT, ROLLBACK -> false;
				default -> begun;
			};
		}
		if (begun) {
			this.executor.rollback(Deadline.NEVER);
			this.textRolledBack = true;
		}
	}

	/**
	 * Return whether a text has failed since the last call and was rolled back, which the
	 * application may still want to do.
	 */
	public boolean takeRolledBackText() {
		boolean rolledBack = this.textRolledBack;
		this.textRolledBack = false;
		return rolledBack;
	}

	/**
	 * Run a statement by its hook, in the steps of a rule, or as one translated
	 * statement.
	 */
	Result dispatch(SqlStatement statement, Call call) throws SQLException {
		RowLocks locks = this.executor.transaction().rowLocks();
		boolean outerSpares = locks.sparesDefinitions();
		locks.setSparesDefinitions(RowLocks.mayDefine(statement) && !needsDefinitions(List.of(statement), call));
		locks.setLocksTables(locks.sparesDefinitions() && DefinitionLock.locksTables(statement));
		try {
			return call.isObserved() ? call.observe(statement, List.<@Nullable Object[]>of(call.arguments()),
					() -> dispatchGuarded(statement, call)) : dispatchGuarded(statement, call);
		}
		finally {
			locks.setSparesDefinitions(outerSpares);
			locks.setLocksTables(false);
		}
	}

	private Result dispatchGuarded(SqlStatement statement, Call call) throws SQLException {
		HistoryHazard hazard = this.history.hazardOf(statement, call);
		return (hazard == null) ? dispatch(statement, call, null)
				: this.history.run(hazard, statement, call.deadline(), () -> dispatch(statement, call, null));
	}

	/**
	 * Return whether the running statement alters, indexes or drops a temporary table. A
	 * hook has no history to keep for that, and would take the whole lock.
	 */
	private boolean changesTemporaryTable(SqlStatement statement) {
		return this.executor.transaction().rowLocks().sparesDefinitions()
				&& statement.kind() == StatementKind.DEFINITION
				&& (statement.words().indexOf("CREATE") != 0 || statement.words().indexOf("UNIQUE") == 1);
	}

	/**
	 * Run a statement, possibly as a step.
	 * @param outer the change whose step it is. That is undone as a whole, so the
	 * statement needs no savepoint
	 */
	Result dispatch(SqlStatement statement, Call call, @Nullable SchemaStatements outer) throws SQLException {
		if (statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH)) {
			this.translations.checkSchemas(statement, call.deadline());
			return WritingWith.run(this, statement, call);
		}
		HookedStatements hook = call.hookFor(statement);
		if (hook != null && !changesTemporaryTable(statement)) {
			this.translations.checkSchemas(statement, call.deadline());
			return hook.run(this, statement, call);
		}
		if (QueryPlan.isAskedBy(statement)) {
			return QueryPlan.run(this, statement, call);
		}
		Result setting = SetConfig.run(this, statement, call);
		if (setting != null) {
			return setting;
		}
		if (this.schemas.concerns(statement) && this.schemas.run(statement, call)) {
			return Result.NO_CHANGES;
		}
		SchemaChange change = SchemaStatements.plan(statement);
		if (change == null) {
			return translateAndSend(statement, call);
		}
		if (change == SchemaChange.NOTHING && sessions().cluster().isReader()
				&& !List.of("SET", "RESET", "SELECT").contains(statement.words().get(0))) {
			throw SqlExceptions.deniedToReader();
		}
		String warning = (change == SchemaChange.NOTHING) ? SqlLog.withoutEffect(statement) : null;
		if (outer != null) {
			change.run(outer);
		}
		else {
			SchemaStatements.run(this, statement, change, call);
		}
		return new Result(null, 0, warning);
	}

	Result translateAndSend(SqlStatement statement, Call call) throws SQLException {
		return this.translations.run(statement, call.arguments(), call.deadline(), (
				translated) -> (translated.translation().copy() != null && statement.kind() == StatementKind.DEFINITION)
						? TableCopies.run(this, statement, call) : bindAndSend(translated, call));
	}

	/**
	 * A write counts its rows for a sequence in its transaction. Values that a failed
	 * execution has taken are skipped. An advisory lock waits for its holder in
	 * auto-commit mode too, and so does the lock of a row.
	 */
	Result bindAndSend(Translated translated, Call call) throws SQLException {
		SqlStatement statement = translated.statement();
		Action<Result> sending = () -> this.sequences.values()
			.run(translated, call.arguments(), call.deadline(), (parameters) -> send(translated, parameters, call),
					Result::updateCount);
		boolean namesLocks = statement.has(SqlStatement.Trait.NAMES_LOCKS);
		boolean whole = statement.has(SqlStatement.Trait.LOCKS_ROWS) && !namesLocks;
		if (statement.kind().writes() && translated.translation().generation().asksDatabase()
				|| statement.has(SqlStatement.Trait.ADVISORY_LOCK) && whole) {
			return Atomically.writing(this.executor, statement, false, call.deadline(), sending);
		}
		if (namesLocks && !statement.kind().writes()) {
			this.executor.requireWritable(statement);
			return Atomically.run(this.executor, call.deadline(), sending);
		}
		return sending.run();
	}

	/**
	 * Run a statement whose rows the driver reads itself. The caller is a writer.
	 * @param reader begins anew if the statement is repeated
	 */
	<T> T read(Translated translated, Call call, RowReader<T> reader) throws SQLException {
		return this.sequences.values()
			.run(translated, call.arguments(), call.deadline(),
					(parameters) -> reader.read(translated, rows(translated, parameters, call)), (rows) -> -1);
	}

	private RowStream rows(Translated translated, Parameters parameters, Call call) throws SQLException {
		this.sequences.values().inserted(translated.translation().generation(), null);
		sending(translated.statement());
		return checked(translated.statement(), parameters, call,
				() -> this.executor.query(translated.statement(), parameters, call.deadline()));
	}

	/**
	 * Send a statement with the checks of its keys, and name a constraint that it
	 * violates. The steps of a change of the schema check and explain their violations
	 * themselves.
	 */
	private <T> T checked(SqlStatement sent, Parameters parameters, Call call, Action<T> sending) throws SQLException {
		return call.isStep() ? sending.run() : this.keyChecks.run(sent, call.deadline(), sending,
				(failure) -> new NamedViolations(this, call.deadline()).ofWrite(failure, sent, parameters));
	}

	private Result send(Translated translated, Parameters parameters, Call call) throws SQLException {
		SqlStatement statement = translated.statement();
		sending(statement);
		switch (statement.kind()) {
			case COMMIT -> this.errors.commit(call.deadline());
			case BEGIN, ROLLBACK -> this.executor.control(statement, call.deadline());
			case SEQUENCE_DEFINITION -> defineSequence(statement, parameters, call.deadline());
			case SEQUENCE_QUERY -> {
				return call.open(null, this.sequences.values().query(statement, parameters, call.deadline()));
			}
			default -> {
				if (!translated.startsLater()) {
					return checked(statement, parameters, call, () -> sendToEngine(translated, parameters, call));
				}
				this.sequences.createTable(statement, parameters, call.deadline());
			}
		}
		return Result.NO_CHANGES;
	}

	/**
	 * A sequence is a row, for which the node would not ask for the whole lock by itself.
	 * So an idle definition is not run at all. ALTER is never idle, because it may name
	 * the counter of an identity, which is no object.
	 */
	private void defineSequence(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		this.executor.requireWritable(statement);
		SequenceCommand command = SequenceCommand.parse(statement.sql());
		if (command.verb() == SequenceCommand.Verb.ALTER || !this.executor.transaction().rowLocks().sparesDefinitions()
				|| !new IdleDefinitions(this.executor, deadline).include(command)) {
			this.sequences.define(statement, parameters, deadline);
		}
	}

	private Result sendToEngine(Translated translated, Parameters parameters, Call call) throws SQLException {
		SqlStatement statement = translated.statement();
		GeneratedKeys keys = call.keys();
		// the rows that a step copies are not the last ones that the application inserted
		GeneratedValues generation = call.isStep() ? GeneratedValues.NONE : translated.translation().generation();
		this.sequences.values().inserted(generation, null);
		this.slow.sending(statement, parameters);
		if (statement.kind().returnsRows() && !(keys.areReturned() && statement.kind().writes())) {
			RowStream rows = this.executor.query(statement, parameters, call.deadline());
			this.slow.receiving(rows);
			if (call.origin() == Call.Origin.END_OF_WITH) {
				this.executor.reading(() -> {
					rows.bufferWrite();
					return true;
				});
			}
			return call.open(statement.kind().readsTables() ? translated.translation() : null, rows);
		}
		SqlStatement adapted = keys.adapt(translated, this, call.deadline());
		if (adapted.kind() == StatementKind.RETURNING) {
			return Result.of(keys.addReturned(this.executor, adapted, parameters, call.deadline()));
		}
		Response.Result result = this.executor.execute(statement, parameters, call.deadline());
		this.sequences.values().inserted(generation, result);
		keys.add(result);
		this.executor.keysRead(keys.areRequested() ? 1 : 0);
		return statement.kind().countsRows() ? Result.of(result.rowsAffected()) : Result.NO_CHANGES;
	}

	/**
	 * Run a prepared statement as a batch.
	 * @param executions the arguments of each execution
	 * @return the update counts
	 */
	public long[] runBatch(SqlStatement statement, List<@Nullable Object[]> executions, Call call) throws SQLException {
		try {
			return this.errors.run(statement, call.hook() != null, this.slow.timed(statement, executions.size(),
					() -> runPrepared(statement, executions, limited(statement, executions.size(), call))));
		}
		catch (BatchUpdateException ex) {
			throw this.errors.isAborted() ? undone(executions.size(), ex) : ex;
		}
	}

	private long[] runPrepared(SqlStatement statement, List<@Nullable Object[]> executions, Call call)
			throws SQLException {
		this.sessions.threadUse().countStatement();
		boolean ownTransaction = Atomically.isAlone(this.executor);
		return Atomically.run(this.executor, needsDefinitions(List.of(statement), call), call.deadline(), () -> {
			try {
				long[] counts = call.observe(statement, executions,
						() -> new PreparedBatch(this, this.sequences.values(), statement, call, ownTransaction)
							.run(executions));
				noteChanges(statement, counts);
				return counts;
			}
			catch (BatchUpdateException ex) {
				noteChanges(statement, ex.getLargeUpdateCounts());
				throw Atomically.isUndone(this.executor, ownTransaction) ? undone(executions.size(), ex) : ex;
			}
		});
	}

	private void noteChanges(SqlStatement statement, long[] counts) {
		if (Arrays.stream(counts)
			.anyMatch((count) -> count != Statement.EXECUTE_FAILED && mayHaveChanged(statement, count))) {
			this.errors.wrote();
		}
	}

	/**
	 * Run a batch of texts. In auto-commit mode, either all are committed or none.
	 * @param texts what runs each text and returns its update count
	 * @return the update counts
	 */
	public long[] runBatch(List<Action<Long>> texts, Deadline deadline) throws SQLException {
		this.sessions.threadUse().countStatement();
		return new TextBatch(this.executor, this.errors, texts).run(deadline);
	}

	private static BatchUpdateException undone(int size, BatchUpdateException failure) {
		long[] counts = new long[size];
		Arrays.fill(counts, Statement.EXECUTE_FAILED);
		return new BatchUpdateException(failure.getMessage(), failure.getSQLState(), failure.getErrorCode(), counts,
				failure.getCause());
	}

	/**
	 * Tell a listener each statement that is sent from now on, as a text or as a step.
	 */
	public void watch(Consumer<SqlStatement> listener) {
		this.listener = listener;
	}

	boolean isWatched() {
		return this.listener != null;
	}

	void sending(SqlStatement statement) {
		SqlLog.ignoredClauses(statement, this.executor);
		if (this.listener != null) {
			this.listener.accept(statement);
		}
	}

	/**
	 * Continue on the database of another runner. There must be no transaction.
	 */
	public void moveTo(Runner other) {
		this.sequences.close();
		this.sessions.moveTo(other.sessions);
		this.shared = other.shared;
	}

	/**
	 * Release what the connection shares with others, once it is closed.
	 */
	public void closed() {
		this.sequences.close();
	}

	@FunctionalInterface
	interface RowReader<T> {

		T read(Translated translated, RowStream rows) throws SQLException;

	}

}
