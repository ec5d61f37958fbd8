package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.KeyTiming;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.OrphanWatch;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.OrphanWatch.Orphan;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ParentKeys;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ReachedKeys;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.Suspect;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.session.TransactionEnds.Outcome;
import io.github.dqlite4j.jdbc.internal.session.TransactionalSettings.Setting;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.transaction.RowLocks;
import io.github.dqlite4j.jdbc.internal.transaction.ViolationSearch;
import io.github.dqlite4j.jdbc.sql.Pragma;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Checks the foreign keys of one connection where SQLite's way differs from PostgreSQL's.
 * <ul>
 * <li>SQLite defers all keys or none, and can't make a deferred one immediate. SET
 * CONSTRAINTS chooses among the deferrable ones.
 * <li>SQLite checks RESTRICT after each row, so it refuses to delete a whole tree.
 * <li>SQLite only counts violations. It subtracts one for each that ends, also for an old
 * orphan of a NOT VALID key, which it has never added.
 * </ul>
 * Such a write runs in a savepoint under an {@link OrphanWatch}, which finds what the
 * engine lets pass. The engine still refuses a commit for the violations that it has
 * counted. All other writes are sent as they are.
 */
final class KeyChecks {

	private static final int CONDITIONS_IN_QUERY = 100;

	private static final Pragma DEFERRAL = new Pragma("DEFER_FOREIGN_KEYS", true);

	private final Runner runner;

	private final Setting<KeyTiming> timing;

	/**
	 * The deferred violations, while the engine's count of them can't be trusted.
	 */
	private final Setting<Pending> pending;

	private final Map<WriteReach, ReachedKeys> reached = new HashMap<>();

	private final Map<List<Suspect>, OrphanWatch> watches = new HashMap<>();

	private long generation;

	/**
	 * Whether the driver has made the engine defer all keys. A rollback to a savepoint
	 * does not undo that, and turning it off would forget the violations.
	 */
	private boolean engineDefers;

	KeyChecks(Runner runner) {
		this.runner = runner;
		this.timing = runner.sessions().settings().add(KeyTiming.AS_DECLARED);
		this.pending = runner.sessions().settings().add(Pending.NONE);
		runner.executor().transaction().ends().atEach(this::ended);
	}

	/**
	 * A watch that was planned for an outdated schema may have ended the transaction.
	 */
	private void ended(Outcome outcome) {
		this.engineDefers = false;
		if (outcome != Outcome.COMMITTED && !this.watches.isEmpty()) {
			forgetKeys();
		}
	}

	private void forgetKeys() {
		this.reached.clear();
		this.watches.clear();
	}

	boolean standInForEngine() {
		return this.engineDefers;
	}

	/**
	 * Run SET CONSTRAINTS. A key that becomes immediate is checked at once.
	 */
	void set(Definition.SetConstraints command, SchemaSession session) throws SQLException {
		StoredSchema catalog = new StoredSchema(session);
		KeyTiming before = this.timing.get();
		KeyTiming after = before.after(command, catalog);
		if (!command.deferred() && !session.isAlone()) {
			for (ForeignKey key : KeyTiming.keysWith("DEFERRABLE", catalog)) {
				if (before.defers(key) && !after.defers(key) && !key.hasOldOrphans()
						&& new ParentKeys(catalog).hasOrphan(key)) {
					throw new Violation(new Suspect(key, Suspect.Change.ADDS).describeDeferred(catalog));
				}
			}
			List<Orphan> orphans = this.pending.get().all();
			requireEnded(orphans.stream().filter((orphan) -> !after.defers(orphan.suspect().key())).toList(), session);
			this.pending.set(new Pending(
					orphans.stream().filter((orphan) -> after.defers(orphan.suspect().key())).toList(), null), true);
		}
		this.timing.set(after, true);
	}

	/**
	 * Refuse a commit for a violation that the engine may not have counted.
	 */
	void beforeCommit(Deadline deadline) throws SQLException {
		if (this.pending.get() != Pending.NONE) {
			requireEnded(this.pending.get().all(), new SchemaStatements(this.runner, deadline));
		}
	}

	private static void requireEnded(List<Orphan> orphans, SchemaSession session) throws SQLException {
		for (int from = 0; from < orphans.size(); from += CONDITIONS_IN_QUERY) {
			String found = session
				.texts(IntStream.range(from, Math.min(from + CONDITIONS_IN_QUERY, orphans.size()))
					.mapToObj((i) -> " WHEN " + orphans.get(i).condition() + " THEN " + i)
					.collect(Collectors.joining("", "SELECT CASE", " END")))
				.get(0);
			if (!found.isEmpty()) {
				throw new Violation(
						orphans.get(Integer.parseInt(found)).suspect().describeDeferred(new StoredSchema(session)));
			}
		}
	}

	/**
	 * Return whether a write must go through {@link #run}, and can't be sent with others.
	 */
	boolean concern(SqlStatement sent, Deadline deadline) throws SQLException {
		ReachedKeys keys = isIdle() ? null : keysOf(sent, deadline);
		return keys != null && (needsDeferral(keys) || !toWatch(keys).isEmpty());
	}

	private boolean isIdle() {
		return !this.engineDefers && this.timing.get() == KeyTiming.AS_DECLARED
				&& !this.runner.translations().hasOldOrphans();
	}

	/**
	 * Run a statement with the checks that it needs.
	 * @param naming names the constraint in a failure of the engine
	 */
	<T> T run(SqlStatement sent, Deadline deadline, Action<T> write, UnaryOperator<SQLException> naming)
			throws SQLException {
		if (DEFERRAL.equals(sent.pragma())) {
			// the application takes over
			this.engineDefers = false;
		}
		try {
			return concern(sent, deadline) ? watched(sent, deadline, write, false) : write.run();
		}
		catch (SQLException ex) {
			ReachedKeys keys = (isRestriction(ex) && this.runner.executor().transaction().isUsable())
					? keysOf(sent, deadline) : null;
			if (keys == null || !keys.mayLiftRestriction()) {
				throw named(ex, naming);
			}
		}
		try {
			return watched(sent, deadline, write, true);
		}
		catch (SQLException ex) {
			throw named(ex, naming);
		}
		finally {
			endNeedlessDeferral(deadline);
		}
	}

	private static SQLException named(SQLException failure, UnaryOperator<SQLException> naming) {
		return (failure instanceof Violation) ? failure : naming.apply(failure);
	}

	/**
	 * Return whether the engine has refused a row for RESTRICT.
	 */
	static boolean isRestriction(SQLException failure) {
		return failure.getErrorCode() == SqlExceptions.RAISED
				&& String.valueOf(failure.getMessage()).startsWith(SqlExceptions.FOREIGN_KEY_FAILED);
	}

	private <T> T watched(SqlStatement sent, Deadline deadline, Action<T> write, boolean liftsRestriction)
			throws SQLException {
		StatementExecutor executor = this.runner.executor();
		ReachedKeys keys = Objects.requireNonNull(keysOf(sent, deadline));
		SchemaSession session = new SchemaStatements(this.runner, deadline);
		return Atomically.writing(executor, sent, false, deadline, () -> {
			executor.beginBatch(sent, deadline);
			if ((liftsRestriction || needsDeferral(keys)) && !ForeignKeyChecks.of(session).deferred()) {
				execute(ForeignKeyChecks.DEFER, deadline);
				this.engineDefers = true;
			}
			List<Suspect> suspects = toWatch(keys);
			if (suspects.isEmpty()) {
				return write.run();
			}
			Action<T> checked = () -> check(watch(suspects, session), write, session, deadline);
			return session.isAlone() ? checked.run() : Atomically.runOrUndo(executor, deadline, checked);
		});
	}

	private <T> T check(OrphanWatch watch, Action<T> write, SchemaSession session, Deadline deadline)
			throws SQLException {
		ViolationSearch search = new ViolationSearch(this.runner.sessions(), this.runner.executor().transaction(),
				deadline);
		search.run(watch.start());
		T result = write.run();
		List<Orphan> orphans = search.rows(watch.query()).stream().map(watch::orphan).toList();
		search.run(watch.stop());
		if (orphans.isEmpty() || ForeignKeyChecks.of(session).areSuspended()) {
			return result;
		}
		for (Orphan orphan : orphans) {
			if (orphan.restricted() || !this.timing.get().defers(orphan.suspect().key())) {
				throw new Violation(orphan.suspect().describe(new StoredSchema(session)));
			}
		}
		if (this.runner.translations().hasOldOrphans()) {
			this.pending.set(new Pending(orphans, this.pending.get()), true);
		}
		return result;
	}

	/**
	 * Without deferrable keys, no violation is left to forget.
	 */
	private void endNeedlessDeferral(Deadline deadline) throws SQLException {
		if (this.engineDefers && this.runner.executor().transaction().isUsable()
				&& KeyTiming.keysWith("DEFERRABLE", new StoredSchema(new SchemaStatements(this.runner, deadline)))
					.stream()
					.noneMatch(ForeignKey::isDeferrable)) {
			execute(ForeignKeyChecks.RESET, deadline);
			this.engineDefers = false;
		}
	}

	private void execute(String pragma, Deadline deadline) throws SQLException {
		RowLocks locks = this.runner.executor().transaction().rowLocks();
		boolean spared = locks.sparesDefinitions();
		locks.setSparesDefinitions(true);
		try {
			new SchemaStatements(this.runner, deadline).executeStored(List.of(pragma));
		}
		finally {
			locks.setSparesDefinitions(spared);
		}
	}

	/**
	 * Return whether the engine would check a key that the application has deferred.
	 */
	private boolean needsDeferral(ReachedKeys keys) {
		return !this.engineDefers && keys.suspects()
			.stream()
			.anyMatch((suspect) -> !suspect.key().deferred() && this.timing.get().defers(suspect.key()));
	}

	/**
	 * Return the keys that the engine would check too late, or may miscount.
	 */
	private List<Suspect> toWatch(ReachedKeys keys) {
		return keys.suspects().stream().filter((suspect) -> {
			boolean counted = this.engineDefers || suspect.key().deferred();
			return keys.mayEndOldOrphans() || this.engineDefers && suspect.restricts() || counted
					&& (!this.timing.get().defers(suspect.key()) || this.runner.translations().hasOldOrphans());
		}).toList();
	}

	private @Nullable ReachedKeys keysOf(SqlStatement sent, Deadline deadline) throws SQLException {
		boolean isExempt = sent.has(SqlStatement.Trait.VERBATIM) && this.timing.get() == KeyTiming.AS_DECLARED;
		WriteReach write = (sent.kind().writes() && !isExempt) ? WriteReach.of(sent) : null;
		if (write == null) {
			return null;
		}
		if (this.generation != this.runner.schemaGeneration()) {
			this.generation = this.runner.schemaGeneration();
			forgetKeys();
		}
		ReachedKeys keys = this.reached.get(write);
		if (keys == null) {
			keys = write.keys(new SchemaStatements(this.runner, deadline));
			this.reached.put(write, keys);
		}
		return keys;
	}

	private OrphanWatch watch(List<Suspect> suspects, SchemaSession session) throws SQLException {
		OrphanWatch watch = this.watches.get(suspects);
		if (watch == null) {
			watch = new OrphanWatch(new StoredSchema(session), suspects);
			this.watches.put(suspects, watch);
		}
		return watch;
	}

	/**
	 * A violation that the driver has found, and so has named already.
	 */
	private static final class Violation extends SQLIntegrityConstraintViolationException {

		private static final long serialVersionUID = 1L;

		private static final int CODE = 787;

		Violation(String description) {
			super(SqlExceptions.FOREIGN_KEY_FAILED + " (" + CODE + "): " + description, SqlState.FOREIGN_KEY_VIOLATION,
					CODE);
		}

	}

	/**
	 * The orphans of one write, and those of the writes before it.
	 */
	private record Pending(List<Orphan> orphans, @Nullable Pending earlier) {

		static final Pending NONE = new Pending(List.of(), null);

		List<Orphan> all() {
			return Stream.iterate(this, Objects::nonNull, Pending::earlier)
				.flatMap((each) -> each.orphans.stream())
				.distinct()
				.toList();
		}

	}

}
