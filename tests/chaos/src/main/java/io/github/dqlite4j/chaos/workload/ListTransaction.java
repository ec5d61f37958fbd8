package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.chaos.check.Access;
import io.github.dqlite4j.chaos.check.Access.Append;
import io.github.dqlite4j.chaos.check.Access.Read;
import io.github.dqlite4j.chaos.check.Transaction;
import io.github.dqlite4j.chaos.check.Transaction.Answer;
import io.github.dqlite4j.chaos.check.Transaction.Glance;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * One random transaction on the lists, and its record in the history. All that it is
 * shown must be committed, however it ends. It must also be up to date if it is read
 * without the write lock or learned from a violated constraint, or if the transaction
 * commits.
 * <p>
 * With row locks, only the lists that it has written or locked stay as they are until its
 * commit. Each read of another list is a {@link Glance}.
 */
final class ListTransaction {

	private static final List<Mode> MODES = List.of(Mode.AUTOCOMMIT, Mode.AUTOCOMMIT, Mode.READ_ONLY,
			Mode.READ_COMMITTED, Mode.READ_COMMITTED, Mode.READ_COMMITTED, Mode.READ_COMMITTED, Mode.REPEATABLE_READ,
			Mode.SERIALIZABLE, Mode.SERIALIZABLE);

	private static final int LONGEST = 4;

	private static final int IDLE_MILLIS = 200;

	private final Lists lists;

	private final Client client;

	private final Random random;

	private final Mode mode;

	private final List<Access> accesses = new ArrayList<>();

	private final List<Append> undone = new ArrayList<>();

	/** The reads that must be up to date even if the transaction does not commit. */
	private final List<Read> certain = new ArrayList<>();

	private final List<Glance> glances = new ArrayList<>();

	private final List<Answer> answers = new ArrayList<>();

	private final boolean locksRows;

	private boolean locked;

	ListTransaction(Lists lists, Client client, Random random) {
		this.lists = lists;
		this.client = client;
		this.random = random;
		this.mode = MODES.get(random.nextInt(MODES.size()));
		this.locksRows = this.mode != Mode.AUTOCOMMIT && client.locksRows(this.mode);
		this.locked = this.mode == Mode.SERIALIZABLE;
	}

	/**
	 * Run the transaction once.
	 */
	Outcome run() {
		boolean rollsBack = this.mode != Mode.AUTOCOMMIT && this.random.nextInt(8) == 0;
		Attempt<Boolean> attempt = rollsBack ? this.client.attemptAndRollBack(this.mode, this::statements)
				: this.client.attempt(this.mode, this::statements);
		Outcome outcome = attempt.outcome();
		this.lists.record(name(), attempt.start(), attempt.end(), outcome,
				new Transaction(List.copyOf(this.accesses), List.copyOf(this.glances), List.copyOf(this.answers)));
		record(attempt, Outcome.FAILED, this.undone);
		if (outcome != Outcome.OK && this.locksRows) {
			this.certain.forEach((read) -> record(attempt, Outcome.OK, List.of(read)));
		}
		else if (outcome != Outcome.OK) {
			record(attempt, Outcome.OK, this.certain);
		}
		return outcome;
	}

	private void record(Attempt<Boolean> attempt, Outcome outcome, List<? extends Access> accesses) {
		this.lists.record(name(), attempt.start(), attempt.end(), outcome, accesses);
	}

	private String name() {
		return this.client + " " + this.mode;
	}

	private boolean statements(Connection connection) throws SQLException {
		int length = (this.mode == Mode.AUTOCOMMIT) ? 1 : 1 + this.random.nextInt(LONGEST);
		try {
			for (int i = 0; i < length; i++) {
				if (this.mode == Mode.READ_ONLY || this.random.nextInt(10) < 3) {
					select(connection);
				}
				else {
					this.locked = true;
					write(connection);
					if (this.locksRows) {
						this.client.think(this.random);
					}
				}
				if (this.random.nextInt(200) == 0) {
					LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(this.random.nextInt(IDLE_MILLIS)));
				}
			}
			return true;
		}
		catch (SQLException ex) {
			// a refusal or the end of a savepoint has not told that the leader was lost
			if ("25P02".equals(ex.getSQLState())) {
				throw new SQLTransactionRollbackException(ex.getMessage(), "40001", ex);
			}
			throw ex;
		}
	}

	private void select(Connection connection) throws SQLException {
		int list = this.lists.toRead(this.random);
		long start = System.nanoTime();
		Read read = new Read(list, ListStatements.select(connection, list));
		if (!this.locked && this.mode == Mode.READ_COMMITTED) {
			// each of these has its own snapshot
			this.lists.record(name(), start, System.nanoTime(), Outcome.OK, List.of(read));
			return;
		}
		note(start, read, false);
		if (!this.locked) {
			this.certain.add(read);
		}
	}

	/**
	 * Note a read. As in PostgreSQL, a statement can't lock a row that does not exist.
	 */
	private void note(long start, Read read, boolean locks) {
		this.answers.add(new Answer(System.nanoTime(), read));
		boolean isHeld = (locks && !read.elements().isEmpty())
				|| this.accesses.stream().anyMatch((access) -> access.list() == read.list());
		if (this.locksRows && !isHeld) {
			this.glances.add(new Glance(start, read));
		}
		else {
			this.accesses.add(read);
		}
	}

	private void write(Connection connection) throws SQLException {
		int list = this.lists.toRead(this.random);
		boolean inTransaction = this.mode != Mode.AUTOCOMMIT;
		int choice = this.random.nextInt(12);
		long start = System.nanoTime();
		if (choice == 0) {
			note(start, new Read(list, ListStatements.touch(connection, list)), true);
		}
		else if (choice == 1 && inTransaction) {
			Savepoint savepoint = connection.setSavepoint();
			provoke(connection, list);
			connection.rollback(savepoint);
		}
		else if (choice == 1) {
			provoke(connection, list);
		}
		else if (choice == 2 && inTransaction) {
			note(start, new Read(list, ListStatements.selectForUpdate(connection, list)), true);
		}
		else if (choice == 3 && inTransaction) {
			Savepoint savepoint = connection.setSavepoint();
			append(connection, this.undone);
			connection.rollback(savepoint);
		}
		else if (choice == 4 && inTransaction) {
			Savepoint savepoint = connection.setSavepoint();
			append(connection, this.accesses);
			connection.releaseSavepoint(savepoint);
		}
		else {
			append(connection, this.accesses);
		}
	}

	private void provoke(Connection connection, int list) throws SQLException {
		long start = System.nanoTime();
		List<Long> elements = ListStatements.provoke(connection, list);
		this.certain.add(new Read(list,
				elements.stream().filter((element) -> !this.accesses.contains(new Append(list, element))).toList()));
		note(start, new Read(list, elements), false);
	}

	private void append(Connection connection, List<? super Append> record) throws SQLException {
		Append append = this.lists.nextAppend(this.random);
		record.add(append);
		ListStatements.append(connection, append);
	}

}
