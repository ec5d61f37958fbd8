package io.github.dqlite4j.hibernate;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.hibernate.FlushModel.Apple;
import io.github.dqlite4j.hibernate.FlushModel.Berry;
import io.github.dqlite4j.hibernate.FlushModel.Note;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Relay;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.PersistenceException;
import org.hibernate.JDBCException;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for flushes that are sent in one round trip.
 */
@ExtendWith(DqliteExtension.class)
class FlushTests {

	private static void plant(Session session, int id) {
		FlushModel.fruits(id).forEach(session::persist);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void insertsUpdatesAndDeletesInOneRoundTrip(boolean hasWritten, TestDatabase database) throws Exception {
		String node = database.url().split("/")[2];
		try (Relay<Turns> relay = Relay.to(node, Turns::new);
				SessionFactory factory = FlushModel.create(database, Map.of("hibernate.connection.url",
						database.url("allowedNodes=").replace(node, relay.address())))) {
			factory.inTransaction((session) -> plant(session, 0));
			List<Integer> roundTrips = new ArrayList<>();
			IntStream.range(0, 6).forEach((id) -> {
				factory.inTransaction((session) -> {
					if (hasWritten) {
						session.persist(new Note());
					}
					session.remove(session.find(Berry.class, id));
					session.find(Apple.class, id).name = "old" + id;
					plant(session, id + 1);
					relay.links().forEach((link) -> link.count.set(0));
				});
				roundTrips.add(relay.links().stream().mapToInt((link) -> link.count.get()).sum());
			});
			assertThat(roundTrips).as("flush and commit, once the statements are prepared").contains(2);
		}
	}

	@Test
	void joinsAnUpdateAgainAfterItHasLostItsNode(TestDatabase database) throws Exception {
		String node = database.url().split("/")[2];
		try (Relay<Turns> relay = Relay.to(node, Turns::new);
				SessionFactory factory = FlushModel.create(database, Map.of("hibernate.connection.url",
						database.url("allowedNodes=&replay=false").replace(node, relay.address())))) {
			factory.inTransaction((session) -> plant(session, 0));
			assertThatExceptionOfType(PersistenceException.class).isThrownBy(() -> factory.inTransaction((session) -> {
				session.persist(new Note());
				session.find(Apple.class, 0).name = "lost";
				relay.cut((link) -> true);
			}));
			List<Integer> roundTrips = new ArrayList<>();
			IntStream.range(0, 8).forEach((round) -> {
				factory.inTransaction((session) -> {
					FlushModel.fruits(0).forEach((fruit) -> session.find(fruit.getClass(), 0).name = "new" + round);
					relay.links().forEach((link) -> link.count.set(0));
				});
				roundTrips.add(relay.links().stream().mapToInt((link) -> link.count.get()).sum());
			});
			assertThat(roundTrips).contains(2);
		}
	}

	@Test
	@Tag("slow")
	void firstFlushAndIdentityInsertContinueAfterAHandover(@TempDir Path directory) throws Exception {
		try (DqliteNode leader = DqliteNode.builder(directory.resolve("a")).address(FreePort.address()).start();
				DqliteNode next = DqliteNode.builder(directory.resolve("b"))
					.address(FreePort.address())
					.join(List.of(leader.address()))
					.start();
				TestDatabase database = new TestDatabase("jdbc:dqlite://" + leader.address() + "," + next.address()
						+ "/app?busyTimeout=4m&leaderTimeout=4m")) {
			SessionFactory factory = FlushModel.create(database, Map.of());
			// the stop waits for the holder, so the writers are told once that it is busy
			leader.holdBackWritersOf("app");
			Connection holder = lock(database);
			List<FutureTask<Boolean>> writers = List.of(
					new FutureTask<>(() -> factory.inTransaction((session) -> session.persist(new Note())), true),
					new FutureTask<>(() -> factory.inTransaction((session) -> plant(session, 1)), true));
			writers.forEach((writer) -> new Thread(writer).start());
			ClusterAdministration cluster = new ClusterAdministration(NodeAddress.parseList(leader.address()),
					Awaiting.DEADLINE);
			Awaiting.until("the writes wait for the lock",
					() -> cluster.connections().stream().filter(OpenConnection::waitsForLock).count() == 2);
			(cluster.leader().toString().equals(leader.address()) ? leader : next).close();
			holder.abort(Runnable::run);
			for (FutureTask<Boolean> writer : writers) {
				writer.get();
			}
			assertThat(database.query("select count(*) from Note union all select id from Apple")).containsExactly("1",
					"1");
		}
	}

	@Test
	void namesTheStaleEntityAndAppliesNothingAfterIt(TestDatabase database) {
		SessionFactory factory = FlushModel.create(database, Map.of());
		factory.inTransaction((session) -> plant(session, 1));
		factory.inSession((session) -> {
			session.beginTransaction();
			FlushModel.fruits(1).forEach((fruit) -> session.find(fruit.getClass(), 1).name = "new");
			database.execute("update Berry set version = 7");
			assertThatExceptionOfType(OptimisticLockException.class).isThrownBy(session::flush)
				.withMessageContaining("Berry with id '1'");
			session.doWork(Connection::commit);
			session.getTransaction().rollback();
		});
		assertThat(database.query(FlushModel.CONTENT)).containsExactly("apple 1 1 new", "berry 1 7 n1", "cherry 1 0 n1",
				"sour 1 0");
	}

	@Test
	void appliesNothingAfterANewTriggerThatRollsBack(TestDatabase database) {
		SessionFactory factory = FlushModel.create(database, Map.of());
		factory.inTransaction((session) -> plant(session, 1));
		database.execute("create trigger refuse before insert on Apple begin select raise(rollback, 'no apples'); end");
		for (int attempt = 0; attempt < 2; attempt++) {
			assertThatExceptionOfType(ConstraintViolationException.class)
				.isThrownBy(() -> factory.inTransaction((session) -> plant(session, 2)))
				.withMessageContaining("no apples");
			assertThat(database.query("select id from Berry")).containsExactly("1");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void appliesNothingAfterALimitHasEndedTheTransaction(boolean hasWritten, @TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).setting(NodeKey.TRANSACTION_SIZE, "8MB").start();
				TestDatabase database = new TestDatabase("jdbc:dqlite://" + node.address() + "/app")) {
			SessionFactory factory = FlushModel.create(database, Map.of("hibernate.jdbc.batch_size", 2));
			database.execute(
					"create table large (v); create trigger grow after insert on Berry begin insert into large values (zeroblob(16000000)); end");
			factory.inSession((session) -> {
				session.beginTransaction();
				if (hasWritten) {
					// the batch of apples is full and runs, so the first that waits is
					// empty
					session.persist(FlushModel.fruits(2).get(0));
				}
				plant(session, 1);
				assertThatExceptionOfType(JDBCException.class).isThrownBy(session::flush)
					.withMessageContaining("transaction-size")
					.satisfies((ex) -> assertThat(ex.getSQLState()).startsWith("5"));
				assertThat(catchThrowable(() -> session.doWork(Connection::commit))).isNotNull();
				session.getTransaction().rollback();
			});
			assertThat(database.query(FlushModel.CONTENT)).isEmpty();
		}
	}

	@Test
	void waitsForTheLockOnceForAllStatements(TestDatabase database) throws Exception {
		SessionFactory factory = FlushModel.create(database,
				Map.of("hibernate.connection.url", database.url("busyTimeout=500ms")));
		try (Connection holder = lock(database); Session session = factory.openSession()) {
			// less than the sum of the waits
			session.getTransaction().setTimeout(15);
			session.beginTransaction();
			IntStream.range(0, 15).forEach((id) -> plant(session, id));
			assertThat(catchThrowable(session::flush)).hasStackTraceContaining("busyTimeout");
			session.getTransaction().rollback();
		}
		factory.inTransaction((session) -> plant(session, 20));
		assertThat(database.query("select id from Apple")).containsExactly("20");
	}

	@Test
	void cannotCommitAfterATimeout(TestDatabase database) throws Exception {
		try (Session session = FlushModel.create(database, Map.of()).openSession();
				Connection holder = lock(database)) {
			session.getTransaction().setTimeout(2);
			session.beginTransaction();
			plant(session, 1);
			assertThatExceptionOfType(PersistenceException.class).isThrownBy(session::flush);
			assertThat(session.getTransaction().getRollbackOnly()).isTrue();
			session.getTransaction().rollback();
		}
	}

	/**
	 * Take the write lock as another process would.
	 */
	private static Connection lock(TestDatabase database) throws Exception {
		Connection holder = DriverManager.getConnection(database.url("applicationName=holder"));
		FutureTask<Boolean> locking = new FutureTask<>(() -> holder.createStatement().execute("begin immediate"));
		new Thread(locking).start();
		locking.get();
		return holder;
	}

	@Test
	@Tag("slow")
	void keepsTransactionsWholeWhenTheLeaderIsKilled(@TempDir Path directory) throws Exception {
		String first = FreePort.address();
		try (NodeProcess leader = NodeProcess.launch(directory.resolve("a"), "--address", first).awaitReady();
				NodeProcess second = join(directory.resolve("b"), first);
				NodeProcess third = join(directory.resolve("c"), first);
				TestDatabase database = new TestDatabase(
						"jdbc:dqlite://" + String.join(",", first, second.address(), third.address()) + "/app")) {
			Planters planters = new Planters(FlushModel.create(database, Map.of()));
			List<FutureTask<Boolean>> tasks = IntStream.range(0, 4)
				.mapToObj((i) -> new FutureTask<>(planters, true))
				.toList();
			tasks.forEach((task) -> new Thread(task).start());
			try {
				planters.awaitCommits();
				leader.kill();
				planters.awaitCommits();
			}
			finally {
				planters.stopped = true;
			}
			for (FutureTask<Boolean> task : tasks) {
				task.get();
			}
			assertThat(database.query("select id from Apple order by id")).containsAll(planters.committed)
				.noneMatch(planters.rolledBack::contains)
				.isEqualTo(database.query("select id from Berry order by id"))
				.isEqualTo(database.query("select id from SourCherry order by id"));
		}
	}

	private static NodeProcess join(Path directory, String first) throws IOException {
		return NodeProcess.launch(directory, "--address", FreePort.address(), "--join", first).awaitReady();
	}

	private static final class Planters implements Runnable {

		private final SessionFactory factory;

		private final AtomicInteger ids = new AtomicInteger();

		private final Set<String> committed = ConcurrentHashMap.newKeySet();

		private final Set<String> rolledBack = ConcurrentHashMap.newKeySet();

		private volatile boolean stopped;

		Planters(SessionFactory factory) {
			this.factory = factory;
		}

		void awaitCommits() {
			int before = this.committed.size();
			Awaiting.until("more commits", () -> this.committed.size() > before + 30);
		}

		@Override
		public void run() {
			while (!this.stopped) {
				int id = this.ids.incrementAndGet();
				try {
					this.factory.inTransaction((session) -> {
						if (id % 2 == 0) {
							session.persist(new Note());
						}
						plant(session, id);
					});
					this.committed.add(String.valueOf(id));
				}
				catch (PersistenceException ex) {
					assertThat(state(ex)).as(ex.toString()).isIn("40001", "08007");
					if (state(ex).equals("40001")) {
						this.rolledBack.add(String.valueOf(id));
					}
				}
			}
		}

		private static String state(Throwable failure) {
			return (failure instanceof SQLException ex) ? ex.getSQLState() : state(failure.getCause());
		}

	}

	/**
	 * Counts how often the client sends after it has got an answer.
	 */
	private static final class Turns implements Relay.Link {

		private final AtomicInteger count = new AtomicInteger();

		private final AtomicBoolean answered = new AtomicBoolean();

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			forward(client, node, () -> this.count.addAndGet(this.answered.getAndSet(false) ? 1 : 0));
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			forward(node, client, () -> this.answered.set(true));
		}

		private static void forward(InputStream in, OutputStream out, Runnable listener) throws IOException {
			byte[] buffer = new byte[64 * 1024];
			for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
				listener.run();
				out.write(buffer, 0, length);
			}
		}

	}

}
