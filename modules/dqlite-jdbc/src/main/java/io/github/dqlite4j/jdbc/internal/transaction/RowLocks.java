package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.LockMode;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.Writers;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the transaction of a connection, or its statement in auto-commit mode,
 * locks only rows. That is settled at its first write. If it needs the whole database by
 * then, it is like one without {@code rowLocks}.
 * <p>
 * Otherwise the node can park it. So it never steps aside, not even after it has asked
 * for the whole database: others have written between its statements, and a repetition
 * could give other values. All further transactions of its thread are its family, which
 * the node keeps from waiting for each other.
 * <p>
 * The higher isolation levels, LOCK TABLE and definitions only need their tables. The
 * driver treats that as the whole lock, because nobody else can change what they have
 * read. The node may park them all the same, until something {@linkplain #requireWhole
 * needs all}.
 */
public final class RowLocks {

	/**
	 * For ever. A migration that gives up keeps its application from starting, and the
	 * node ends an idle transaction that is in its way.
	 */
	private static final Duration PATIENCE_OF_MIGRATION = Duration.ofDays(365);

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final Lock connectionLock;

	private boolean migrating;

	private boolean beginsMigration;

	private boolean needsWhole;

	private boolean needsTables;

	private boolean defines;

	private boolean isLongWrite;

	private boolean locksTables;

	private boolean sparesDefinitions;

	private boolean parkable;

	/**
	 * As of the first write. Telling the node of a later read timeout would take a round
	 * trip before the commit.
	 */
	private boolean followsProgress;

	private boolean hasFailed;

	private @Nullable RowLocks outer;

	private long outerSession;

	/**
	 * The session in which it has last written.
	 */
	private volatile @Nullable Session session;

	/**
	 * Takes it out of the family of its thread.
	 */
	private volatile @Nullable Runnable membership;

	/**
	 * Ends the count of its thread as a holder of the whole lock.
	 */
	private volatile @Nullable Runnable holding;

	RowLocks(SessionHolder sessions, Transaction transaction, Lock connectionLock) {
		this.sessions = sessions;
		this.transaction = transaction;
		this.connectionLock = connectionLock;
	}

	/**
	 * Set whether the connection runs migrations, all of whose statements count as
	 * definitions.
	 */
	public void setMigrating(boolean migrating) {
		this.migrating = migrating;
	}

	/**
	 * Forget the last transaction, or the last statement in auto-commit mode.
	 */
	public void reset() {
		this.needsWhole = false;
		this.needsTables = false;
		this.defines = false;
		this.isLongWrite = false;
		this.parkable = false;
		this.hasFailed = false;
		this.outer = null;
		this.outerSession = 0;
	}

	/**
	 * Keep all other writers out, from the next statement to the end of the transaction.
	 */
	public void requireWhole() {
		this.needsWhole = true;
	}

	/**
	 * Keep other writers out of the tables that the transaction uses from now on.
	 */
	public void requireTables() {
		this.needsTables = true;
	}

	/**
	 * The same, and keep others from changing any definition.
	 */
	public void requireDefinitions() {
		this.needsTables = true;
		this.defines = true;
	}

	/**
	 * Let the transaction own the tables that it writes, so that it stops no other
	 * writer.
	 */
	public void expectLongWrite() {
		this.isLongWrite = true;
	}

	/**
	 * Return whether a statement in auto-commit mode would keep only its tables if it had
	 * a transaction.
	 */
	public boolean gainsByTransaction(SqlStatement statement) {
		return this.defines && !this.needsWhole && areOffered() && statement.pragma() == null
				&& statement.fitsInTransaction();
	}

	/**
	 * Give up the difference between its tables and the whole database, for work that
	 * must be alone there.
	 * @return whether the node must still be told
	 */
	boolean widenTables() {
		boolean widens = hasOnlyTables();
		this.needsWhole |= this.needsTables;
		return widens;
	}

	/**
	 * Return whether the node must know the mode before a statement that does not write.
	 */
	boolean guardsReads() {
		return hasOnlyTables() && this.transaction.isActive();
	}

	private boolean hasOnlyTables() {
		return this.needsTables && !this.needsWhole && areOffered() && (!this.defines || this.transaction.isActive());
	}

	private boolean needsMoreThanRows() {
		return this.needsWhole || this.needsTables;
	}

	/**
	 * Set whether the running statement is a LOCK TABLE that only needs its tables.
	 */
	public void setLocksTables(boolean locks) {
		this.locksTables = locks;
	}

	/**
	 * Set whether the running statement locks only to keep out other migrations.
	 */
	public void setBeginsMigration(boolean begins) {
		this.beginsMigration = begins;
	}

	/**
	 * Note the next statement. A migration whose waits are limited must have all that it
	 * needs from its start, where its tool repeats them.
	 */
	public void note(SqlStatement statement) {
		if (this.migrating || this.beginsMigration || !this.sparesDefinitions && mayDefine(statement)) {
			requireDefinitions();
		}
		this.needsTables |= this.locksTables;
		this.needsWhole |= this.beginsMigration && !this.sessions.timeouts().followProgress()
				|| !this.defines && this.transaction.actions().needWholeLock()
				|| !this.locksTables && !this.beginsMigration && statement.has(SqlStatement.Trait.LOCKS_ROWS)
						&& !statement.has(SqlStatement.Trait.NAMES_LOCKS);
	}

	/**
	 * Return whether a statement is of a kind that may write more than rows.
	 */
	public static boolean mayDefine(SqlStatement statement) {
		return statement.kind().writes() && !statement.kind().countsRows()
				&& statement.kind() != StatementKind.RETURNING;
	}

	/**
	 * Set whether the running statement is known to leave the definitions of the main
	 * database alone. Its steps then don't ask for the whole lock, whatever their kind.
	 * If one writes more than rows there all the same, the node lets it wait for that
	 * lock.
	 */
	public void setSparesDefinitions(boolean spares) {
		this.sparesDefinitions = spares;
	}

	public boolean sparesDefinitions() {
		return this.sparesDefinitions;
	}

	/**
	 * Return whether the next statement has the definitions, whatever it is.
	 */
	public boolean definesAnyway() {
		return !areOffered(this.sessions.cluster()) || this.migrating
				|| (this.needsWhole || this.defines) && this.transaction.isActive();
	}

	void failed() {
		this.hasFailed = true;
	}

	/**
	 * Return whether a transaction that has begun must ask for the write lock again
	 * before a query. It may have begun with a write that has failed, or with a snapshot.
	 */
	public boolean mustLockBefore(SqlStatement query) {
		return query.has(SqlStatement.Trait.ADVISORY_LOCK) && !this.parkable
				|| query.has(SqlStatement.Trait.LOCKS_ROWS) && this.hasFailed && this.transaction.isWriting();
	}

	/**
	 * Return whether the node knows the keys of a statement's locks, and can tell them
	 * from those of the other transactions of the thread.
	 */
	public boolean locksByKey(SqlStatement statement) {
		return this.parkable && statement.has(SqlStatement.Trait.NAMES_LOCKS);
	}

	/**
	 * Return whether the node may park the transaction.
	 */
	public boolean isParkable() {
		return this.parkable;
	}

	/**
	 * Return whether others may have written since the transaction has first done so.
	 */
	public boolean mayHaveCompany() {
		return this.parkable || this.needsTables && areOffered();
	}

	boolean isInner() {
		return this.outer != null;
	}

	/**
	 * Decide how to lock, before the first write.
	 * @param family the parkable transactions of the thread, outermost first
	 * @param mayJoin whether this one may be an inner transaction
	 * @param isNested whether the thread has a transaction with the whole lock
	 */
	void choose(List<Transaction> family, boolean mayJoin, boolean isNested, Deadline deadline) {
		this.followsProgress = this.sessions.timeouts().followProgress();
		this.outer = null;
		for (Transaction member : family) {
			RowLocks other = member.rowLocks();
			this.outer = (mayJoin && other != this && other.makeWay(deadline)) ? other : this.outer;
		}
		Session outerOwn = (this.outer != null) ? this.outer.session : null;
		this.outerSession = (outerOwn != null) ? outerOwn.id() : 0;
		this.parkable = this.outer != null || areOffered() && !needsMoreThanRows() && !this.migrating && !isNested
				&& (mayJoin || family.isEmpty());
		if (isNested) {
			widenTables();
		}
	}

	/**
	 * Return the mode for a {@link BriefWrites brief write}, which belongs to the family
	 * of this transaction, or {@code null} if that has or needs the whole lock.
	 */
	@Nullable LockMode briefMode(Deadline deadline) {
		boolean writes = this.transaction.hasPermit() || this.transaction.isAside();
		if (!areOffered() || needsMoreThanRows() || this.migrating || writes && !this.parkable
				|| Writers.holdsWhole(Thread.currentThread())) {
			return null;
		}
		long innermost = 0;
		for (Transaction member : writes ? List.of(this.transaction)
				: this.transaction.nesting().writers().parkable()) {
			Session open = member.rowLocks().makeWay(deadline) ? member.rowLocks().session : null;
			innermost = (open != null) ? open.id() : innermost;
		}
		return new LockMode(LockMode.Kind.BRIEF, Duration.ZERO, innermost, this.sessions.timeouts().followProgress());
	}

	/**
	 * Return whether the connections to a database ask for row locks, and its leader has
	 * them.
	 */
	public static boolean areOffered(Cluster cluster) {
		return areWanted(cluster) && cluster.writeQueue().offersRowLocks();
	}

	/**
	 * On a branch, an INSERT needs the whole database for its range of IDs, and two
	 * transactions that ask for that after a write would deadlock.
	 */
	private static boolean areWanted(Cluster cluster) {
		return cluster.options().rowLocks() && !cluster.options().database().isReserved() && !cluster.isReader();
	}

	private boolean areOffered() {
		return areOffered(this.sessions.cluster());
	}

	/**
	 * Let the node park this transaction for another one of its thread.
	 * @return whether it is still open
	 */
	private boolean makeWay(Deadline deadline) {
		if (!this.connectionLock.tryLock()) {
			return this.session != null;
		}
		try {
			Session current = this.sessions.current();
			if (!this.transaction.isUsable()) {
				this.transaction.rollback().abandon(deadline);
			}
			else if (current != null) {
				current.bufferOpenResult();
			}
			return this.transaction.isUsable() && this.transaction.isBegun();
		}
		finally {
			this.connectionLock.unlock();
		}
	}

	void joined(Runnable ending) {
		this.membership = ending;
	}

	void released() {
		Stream.of(this.membership, this.holding).filter(Objects::nonNull).forEach(Runnable::run);
		this.membership = null;
		this.holding = null;
	}

	/**
	 * Note that a write was refused, because the outer transaction has ended on the node.
	 * That may be a forgotten one, which must not keep its thread from writing for ever.
	 */
	void outerIsLost() {
		if (this.outer != null) {
			this.outer.released();
		}
	}

	/**
	 * Tell the node how the next statement locks, unless it knows.
	 */
	void present(Session writer, Deadline deadline) throws IOException, EngineException {
		this.session = writer;
		if (needsMoreThanRows() && this.membership != null && this.holding == null) {
			this.holding = Writers.holdWhole();
		}
		writer.lockAs(mode(), this.sessions.timeouts().ofExchange(deadline));
	}

	LockMode mode() {
		boolean followsProgress = this.followsProgress && this.sessions.timeouts().hasDefaultLockWait();
		LockMode.Tables tables = !hasOnlyTables() ? LockMode.Tables.NONE
				: this.locksTables ? LockMode.Tables.OWNED : LockMode.Tables.GUARDED;
		boolean detaches = this.isLongWrite || this.defines && hasOnlyTables();
		Duration patience = !mayHaveCompany() ? Duration.ZERO
				: (this.migrating && followsProgress) ? PATIENCE_OF_MIGRATION : this.sessions.timeouts().busy();
		if (!this.parkable) {
			return new LockMode(LockMode.Kind.WHOLE, patience, 0, followsProgress && areOffered(), tables, detaches);
		}
		return new LockMode(needsMoreThanRows() ? LockMode.Kind.EXCLUSIVE : LockMode.Kind.ROWS, patience,
				this.outerSession, followsProgress, tables, detaches);
	}

}
