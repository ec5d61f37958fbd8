package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Effect;
import io.github.dqlite4j.chaos.check.ParentsChecker;
import io.github.dqlite4j.chaos.check.SetChecker;
import io.github.dqlite4j.chaos.check.SetInsert;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.History;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * Tries what parking could break: keys, indexes, cascades, identities and savepoints. Its
 * transactions write few rows in random order, and pause in between. Each leaves a unique
 * receipt, so the final receipts tell whose effects must be there.
 */
public final class ParentsWorkload implements Workload {

	private static final int APPLICATIONS = 4;

	private static final int CLIENTS_PER_APPLICATION = 4;

	private static final int MOST_WRITES = 5;

	private final WholeLockPace pace = new WholeLockPace();

	private final AtomicLong lastToken = new AtomicLong();

	private final History<SetInsert> receipts = new History<>();

	private final Map<Long, List<Effect>> effectsByReceipt = new ConcurrentHashMap<>();

	private final OpenWriters writers = new OpenWriters();

	@Override
	public String name() {
		return "parents";
	}

	@Override
	public int applications() {
		return APPLICATIONS;
	}

	@Override
	public int clients() {
		return APPLICATIONS * CLIENTS_PER_APPLICATION;
	}

	@Override
	public boolean mayDeadlock() {
		return true;
	}

	@Override
	public void prepare(Client client) {
		ParentsStatements.create(client);
	}

	@Override
	public void step(Client client, Random random) {
		this.pace.run(client, () -> transact(client, random));
	}

	private void transact(Client client, Random random) {
		Writer writer = new Writer(client, random);
		writer.record(switch (random.nextInt(10)) {
			case 0 -> client.attempt(Mode.AUTOCOMMIT, writer::pay);
			case 1 -> client.attemptAndRollBack(Mode.READ_COMMITTED, writer::write);
			default -> client.attempt(Mode.READ_COMMITTED, writer::write);
		});
	}

	@Override
	public List<Violation> verify(Client client) {
		return client.lookUp(this::verify).require();
	}

	private List<Violation> verify(Connection connection) throws SQLException {
		List<Long> stored = ParentsStatements.receipts(connection);
		List<Effect> applied = stored.stream()
			.distinct()
			.flatMap((receipt) -> this.effectsByReceipt.getOrDefault(receipt, List.of()).stream())
			.toList();
		List<Violation> violations = new ArrayList<>(SetChecker.check(this.receipts.operations(), stored));
		violations.addAll(ParentsChecker.check(applied, ParentsStatements.rows(connection),
				ParentsStatements.amounts(connection)));
		return violations;
	}

	@Override
	public Stream<Outcome> outcomes() {
		return this.receipts.operations().stream().map(Operation::outcome);
	}

	@Override
	public Map<Integer, Long> overlaps() {
		return this.writers.overlaps();
	}

	/**
	 * One transaction, which is tried once.
	 */
	private final class Writer {

		private final long receipt = ParentsWorkload.this.lastToken.incrementAndGet();

		private final List<Effect> effects = new ArrayList<>();

		private final Client client;

		private final Random random;

		Writer(Client client, Random random) {
			this.client = client;
			this.random = random;
		}

		Set<Long> pay(Connection connection) throws SQLException {
			Set<Long> others = ParentsWorkload.this.writers.ends(this.receipt);
			statements(connection).pay(this.receipt, this.effects);
			return others;
		}

		/**
		 * Run the statements of a transaction.
		 * @return the other writers that are open before its end
		 */
		Set<Long> write(Connection connection) throws SQLException {
			int writes = 1 + this.random.nextInt(MOST_WRITES);
			int placeOfReceipt = this.random.nextInt(writes + 1);
			try {
				for (int i = 0; i <= writes; i++) {
					if (i == placeOfReceipt) {
						statements(connection).insertReceipt(this.receipt);
						ParentsWorkload.this.writers.hasWritten(this.receipt);
					}
					else {
						writeOnce(connection);
					}
					this.client.think(this.random);
				}
				return ParentsWorkload.this.writers.ends(this.receipt);
			}
			catch (SQLException ex) {
				ParentsWorkload.this.writers.ends(this.receipt);
				// a violation or the end of a savepoint has not told that the leader was
				// lost
				throw "25P02".equals(ex.getSQLState())
						? new SQLTransactionRollbackException(ex.getMessage(), "40001", ex) : ex;
			}
		}

		private void writeOnce(Connection connection) throws SQLException {
			int choice = this.random.nextInt(20);
			if (choice == 0) {
				Writer inner = new Writer(this.client, this.random);
				inner.record(this.client.attemptInside(inner::onlyReceipt, true));
			}
			else if (choice < 10) {
				this.effects.addAll(statements(connection).safeWrite());
			}
			else {
				writeFromSavepoint(connection);
			}
		}

		/**
		 * An inner transaction must need no row of the outer one. It does not count as
		 * evidence of parking, because the outer one may be suspended instead.
		 */
		private Set<Long> onlyReceipt(Connection connection) throws SQLException {
			statements(connection).insertReceipt(this.receipt);
			return Set.of();
		}

		private void writeFromSavepoint(Connection connection) throws SQLException {
			Savepoint savepoint = connection.setSavepoint();
			List<Effect> pending = new ArrayList<>();
			boolean keeps = this.random.nextInt(5) > 0;
			try {
				if (this.random.nextInt(4) == 0) {
					pending.addAll(statements(connection).safeWrite());
				}
				pending.addAll(statements(connection).riskyWrite());
				this.client.think(this.random);
			}
			catch (SQLException ex) {
				if (!Set.of("23503", "23505").contains(Objects.toString(ex.getSQLState()))) {
					throw ex;
				}
				keeps = false;
			}
			if (keeps) {
				connection.releaseSavepoint(savepoint);
				this.effects.addAll(pending);
			}
			else {
				connection.rollback(savepoint);
			}
		}

		private ParentsStatements statements(Connection connection) {
			return new ParentsStatements(connection, this.random, ParentsWorkload.this.lastToken::incrementAndGet);
		}

		void record(Attempt<Set<Long>> attempt) {
			if (attempt.outcome() == Outcome.OK) {
				ParentsWorkload.this.writers.committed(attempt.require());
			}
			ParentsWorkload.this.effectsByReceipt.put(this.receipt, this.effects);
			ParentsWorkload.this.receipts.add(new Operation<>(this.client.toString(), attempt.start(), attempt.end(),
					attempt.outcome(), new SetInsert(List.of(this.receipt))));
		}

	}

}
