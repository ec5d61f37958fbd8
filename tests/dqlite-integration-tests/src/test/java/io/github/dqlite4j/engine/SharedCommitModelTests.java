package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Random transactions of many writers, compared with the rows that they were told to have
 * committed. Each takes a number from a counter, so the model also has their order.
 */
@Tag("slow")
class SharedCommitModelTests {

	private static final int WRITERS = 12;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	/**
	 * The size of each committed row by its number.
	 */
	private final Map<Long, Integer> model = new ConcurrentSkipListMap<>();

	@Test
	void fewTransactions() throws Exception {
		run(1, 60);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void manyTransactions(long seed) throws Exception {
		run(seed, 400);
	}

	static LongStream seeds() {
		return LongStream.range(2, 2 + Integer.getInteger("dqlite.test.repetitions", 1));
	}

	private void run(long seed, int transactions) throws Exception {
		NodeProcess process = this.nodes.single();
		String url = new WatchedNode(process).url() + "?busyTimeout=2m";
		Sql.execute(url, "CREATE TABLE r (number INTEGER PRIMARY KEY, filling BLOB)");
		List<Callable<Void>> writers = new ArrayList<>();
		for (int i = 0; i < WRITERS; i++) {
			Random random = new Random(seed * WRITERS + i);
			writers.add(() -> write(url, random, transactions));
		}
		ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
		try {
			for (Future<Void> writer : threads.invokeAll(writers)) {
				writer.get();
			}
		}
		finally {
			threads.shutdown();
		}
		assertModel(url);
		// the node builds the database anew from the entries, as a follower does
		process.kill();
		process.restart();
		assertModel(url);
	}

	private void assertModel(String url) throws SQLException {
		assertThat(Sql.rows(url, "SELECT number || ' ' || length(filling) FROM r ORDER BY number"))
			.isEqualTo(this.model.entrySet().stream().map((row) -> row.getKey() + " " + row.getValue()).toList());
		assertThat(Sql.number(url, "SELECT v FROM t")).isEqualTo(this.model.size());
		assertThat(Sql.rows(url, "PRAGMA integrity_check")).containsExactly("ok");
	}

	private Void write(String url, Random random, int transactions) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			connection.setAutoCommit(false);
			for (int i = 0; i < transactions; i++) {
				Sql.execute(connection, "UPDATE t SET v = v + 1");
				long number = Sql.number(connection, "SELECT v FROM t");
				int size = (random.nextInt(150) == 0) ? 1_200_000 : random.nextInt(9000);
				Sql.execute(connection, "INSERT INTO r VALUES (" + number + ", zeroblob(" + size + "))");
				disturb(connection, random, number);
				if (random.nextInt(10) == 0) {
					connection.rollback();
					continue;
				}
				connection.commit();
				assertThat(this.model.put(number, size)).isNull();
				assertThat(Sql.number(connection, "SELECT v FROM t WHERE v = (SELECT count(*) FROM r)"))
					.isGreaterThanOrEqualTo(number);
			}
		}
		return null;
	}

	/**
	 * Do something that leaves the rows as they are.
	 */
	private static void disturb(Connection connection, Random random, long number) throws SQLException {
		switch (random.nextInt(40)) {
			case 0 -> {
				Savepoint savepoint = connection.setSavepoint();
				Sql.execute(connection, "DELETE FROM r WHERE number > " + (number - 20),
						"INSERT INTO r VALUES (-1, zeroblob(" + random.nextInt(4_000_000) + "))");
				connection.rollback(savepoint);
			}
			case 1 -> {
				Savepoint savepoint = connection.setSavepoint();
				assertThatExceptionOfType(SQLException.class).isThrownBy(
						() -> Sql.execute(connection, "INSERT INTO r SELECT * FROM r WHERE number = " + number));
				connection.rollback(savepoint);
			}
			case 2 -> Sql.execute(connection, "CREATE INDEX IF NOT EXISTS sizes ON r (length(filling))");
			case 3 -> Sql.execute(connection, "DROP INDEX IF EXISTS sizes");
			default -> {
			}
		}
	}

}
