package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets transactions of the higher levels pause at random among other writers. Each counts
 * the rows of three tables, and stores that number in one. So write skew or a phantom
 * gives a number twice. The others move amounts between these tables, which shows read
 * skew.
 */
@Tag("slow")
class RandomIsolationTests {

	private static final long SEED = Long.getLong("dqlite.test.seed", 1);

	private static final int TRANSACTIONS = Integer.getInteger("dqlite.test.transactions", 12);

	private static final List<String> TABLES = List.of("a", "b", "c");

	private static final Duration PAUSE = Duration.ofMillis(350);

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final AtomicInteger numbers = new AtomicInteger();

	private final AtomicInteger moves = new AtomicInteger();

	private final AtomicInteger movesInPauses = new AtomicInteger();

	private final AtomicBoolean isOver = new AtomicBoolean();

	@Test
	void noAnomalyAppearsAndNoOtherWriterFails() throws Exception {
		for (String table : TABLES) {
			Sql.execute(node.url(), "create table " + table + " (number int, mover int, amount int default 0)",
					"insert into " + table + " (mover) values (0), (1), (2)");
		}
		List<Future<?>> counters = new ArrayList<>();
		List<Future<?>> movers = new ArrayList<>();
		try (ExecutorService threads = Executors.newCachedThreadPool()) {
			for (int i = 0; i < 3; i++) {
				int client = i;
				int level = (i == 0) ? Connection.TRANSACTION_REPEATABLE_READ : Connection.TRANSACTION_SERIALIZABLE;
				counters.add(threads.submit(() -> count(level, new Random(SEED * 10 + client))));
				movers.add(threads.submit(() -> move(client, new Random(SEED * 10 + 5 + client))));
			}
			try {
				for (Future<?> counter : counters) {
					counter.get();
				}
			}
			finally {
				this.isOver.set(true);
			}
			for (Future<?> mover : movers) {
				mover.get();
			}
		}
		try (Connection connection = node.connect()) {
			assertThat(Sql.rows(connection,
					"""
							select number from (select number from a union all select number from b union all select number from c)
							as numbers where number is not null"""))
				.hasSize(this.numbers.get())
				.doesNotHaveDuplicates();
		}
		assertThat(this.numbers).hasValueGreaterThan(TRANSACTIONS / 2);
		assertThat(this.movesInPauses).hasPositiveValue();
	}

	/**
	 * Each first update overwrites a commit that is still pending. The second row of that
	 * commit is only read behind the first part of the result.
	 */
	@Test
	void largeResultHasAllOfTheCommitThatItsTransactionFollows() throws Exception {
		Sql.execute(node.url(), "create table pair (id int primary key, n int)",
				"insert into pair values (1, 0), (2, 0)");
		Callable<Boolean> client = () -> {
			try (Connection connection = connect()) {
				for (int i = 0; i < 5 * TRANSACTIONS; i++) {
					Sql.execute(connection, "/* verbatim */ update pair set n = n + 1 where id = 1");
					assertThat(Sql.rows(connection, """
							/* verbatim */ select iif(key < 3, hex(zeroblob(70000)),
							(select sum(n * (3 - 2 * id)) from pair)) from json_each('[0, 0, 0, 0]')""").getLast())
						.isEqualTo("1");
					Sql.execute(connection, "update pair set n = n + 1 where id = 2");
					connection.commit();
				}
			}
			return true;
		};
		try (ExecutorService threads = Executors.newCachedThreadPool()) {
			for (Future<Boolean> result : threads.invokeAll(Collections.nCopies(4, client))) {
				result.get();
			}
		}
	}

	private boolean count(int level, Random random) throws SQLException {
		try (Connection connection = connect()) {
			connection.setTransactionIsolation(level);
			for (int i = 0; i < TRANSACTIONS; i++) {
				try {
					countOnce(connection, random);
					this.numbers.incrementAndGet();
				}
				catch (SQLException ex) {
					assertThat(ex.getSQLState()).as(ex.toString()).isEqualTo("40001");
					connection.rollback();
				}
			}
		}
		return true;
	}

	private void countOnce(Connection connection, Random random) throws SQLException {
		List<String> tables = shuffled(random);
		if (random.nextBoolean()) {
			Sql.execute(connection, "insert into " + tables.getFirst() + " default values");
		}
		long rows = 0;
		long amounts = 0;
		for (String table : tables) {
			rows += Sql.number(connection, "select count(number) from " + table);
			if (random.nextInt(5) == 0) {
				int before = this.moves.get();
				LockSupport.parkNanos(PAUSE.toNanos());
				this.movesInPauses.addAndGet(this.moves.get() - before);
			}
			amounts += Sql.number(connection, "select sum(amount) from " + table);
		}
		assertThat(amounts).isZero();
		Sql.execute(connection, "insert into " + shuffled(random).getFirst() + " (number) values (" + rows + ")");
		connection.commit();
	}

	private boolean move(int mover, Random random) throws SQLException {
		try (Connection connection = connect()) {
			while (!this.isOver.get()) {
				List<String> tables = shuffled(random);
				Sql.execute(connection, "update " + tables.get(0) + " set amount = amount - 1 where mover = " + mover);
				LockSupport.parkNanos((random.nextInt(20) == 0) ? PAUSE.toNanos() : 1_000_000);
				Sql.execute(connection, "update " + tables.get(1) + " set amount = amount + 1 where mover = " + mover);
				connection.commit();
				this.moves.incrementAndGet();
			}
		}
		return true;
	}

	private static List<String> shuffled(Random random) {
		List<String> tables = new ArrayList<>(TABLES);
		Collections.shuffle(tables, random);
		return tables;
	}

	private static Connection connect() throws SQLException {
		Connection connection = DriverManager.getConnection(node.url() + "?busyTimeout=2m");
		connection.setAutoCommit(false);
		return connection;
	}

}
