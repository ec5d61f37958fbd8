package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Several open transactions with row locks continue on the next leader.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class RowLockReplayTests extends ReplayCluster {

	private final List<String> seen = new CopyOnWriteArrayList<>();

	@BeforeEach
	void forgetIds() {
		this.seen.clear();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void allKeepTheIdsThatTheyHaveSeen(boolean killed) throws Exception {
		try (Writer first = new Writer("a");
				Writer second = new Writer("a");
				Writer third = new Writer("b");
				Writer passing = new Writer("c")) {
			for (Writer writer : List.of(first, second, third, first, passing, second, passing)) {
				writer.insert();
			}
			passing.commit();
			third.insert();
			NodeProcess leader = this.proxied.cluster().leader();
			if (killed) {
				leader.kill();
			}
			else {
				changeLeader();
			}
			try {
				// new IDs are taken before and between the replays
				passing.insert();
				passing.commit();
				for (Writer writer : List.of(third, passing, first, second)) {
					writer.insert();
				}
				for (Writer writer : List.of(second, passing, third, first)) {
					writer.commit();
				}
				assertStoredAsSeen();
			}
			finally {
				if (killed) {
					leader.restart();
				}
			}
		}
	}

	@Test
	void replaysAtOnceKeepTheirIds() throws Exception {
		try (Writer first = new Writer("a"); Writer second = new Writer("a"); Writer third = new Writer("b")) {
			for (Writer writer : List.of(first, second, third, first, second, third)) {
				writer.insert();
			}
			third.commit();
			third.insert();
			changeLeader();
			for (Future<?> commit : Stream.of(first, second, third).map(Writer::startCommit).toList()) {
				commit.get();
			}
			assertStoredAsSeen();
		}
	}

	@Test
	void replayDoesNotWaitForTheHiddenRowidOfANewWriter() throws Exception {
		try (Writer replayed = new Writer("a"); Writer newcomer = new Writer("b")) {
			replayed.insert();
			replayed.insert();
			changeLeader();
			newcomer.insert();
			replayed.commit();
			newcomer.commit();
			assertStoredAsSeen();
		}
	}

	@Test
	void busyWritersKeepTheirIdsWhenTheLeaderIsKilled() throws Exception {
		AtomicBoolean goesOn = new AtomicBoolean(true);
		List<FutureTask<Boolean>> writers = Stream.of("a", "a", "a", "b", "b", "c")
			.map((instance) -> new FutureTask<>(() -> {
				try (Writer writer = new Writer(instance)) {
					while (goesOn.get()) {
						writer.insert();
						writer.insert();
						writer.commit();
					}
				}
				return true;
			}))
			.toList();
		NodeProcess leader = this.proxied.cluster().leader();
		writers.forEach((writer) -> new Thread(writer).start());
		try {
			awaitMoreInserts();
			leader.kill();
			awaitMoreInserts();
		}
		finally {
			goesOn.set(false);
			leader.restart();
		}
		for (FutureTask<Boolean> writer : writers) {
			writer.get();
		}
		assertStoredAsSeen();
	}

	private void awaitMoreInserts() {
		int wanted = this.seen.size() + 100;
		Awaiting.until("the writers go on", () -> this.seen.size() >= wanted);
	}

	@Test
	void sequenceMakesNobodyWaitAndRepeatsNoValue() throws Exception {
		meanwhile("CREATE SEQUENCE numbers INCREMENT BY 50",
				"CREATE TABLE numbered (id BIGINT PRIMARY KEY DEFAULT nextval('numbers'))");
		String explicit = "INSERT INTO numbered VALUES (nextval('numbers')) RETURNING id";
		String byDefault = "INSERT INTO numbered DEFAULT VALUES RETURNING id";
		try (Writer first = new Writer("a"); Writer second = new Writer("b")) {
			assertThat(List.of(first.number(explicit), second.number(explicit), first.number(byDefault),
					second.number(byDefault), first.number("SELECT nextval('numbers')"),
					second.number("SELECT currval('numbers')")))
				.containsExactly(1L, 51L, 101L, 151L, 201L, 151L);
			changeLeader();
			assertThat(List.of(second.number(byDefault), first.number(explicit))).containsExactly(251L, 301L);
			first.commit();
			second.commit();
		}
		assertThat(stored("SELECT id FROM numbered ORDER BY id")).containsExactly("1", "51", "101", "151", "251",
				"301");
	}

	@Test
	void serialColumnRepeatsNoIdOnTheNextLeader() throws Exception {
		String next = "SELECT nextval('item_id_seq')";
		try (Writer first = new Writer("a"); Writer second = new Writer("b")) {
			first.insert();
			long before = second.number(next);
			first.insert();
			changeLeader();
			long after = second.number(next);
			assertThat(List.of(1L, before, 3L, after, first.number(next))).doesNotHaveDuplicates();
			second.insert();
			first.commit();
			second.commit();
			assertStoredAsSeen();
		}
	}

	@Test
	void lockOfAFoldedKeyIsNoExplicitOneAndIsTakenAgain() throws Exception {
		meanwhile("CREATE UNIQUE INDEX folded ON item (lower(name))");
		run("INSERT INTO item (name) VALUES ('Émile')");
		changeLeader();
		run("UPDATE counter SET n = 1");
		assertThatException().isThrownBy(() -> Sql.execute(inner(), "INSERT INTO item (name) VALUES ('émile')"))
			.withMessageContaining("REQUIRES_NEW");
		this.connection.commit();
		assertThat(stored("SELECT name FROM item")).containsExactly("Émile");
	}

	private void assertStoredAsSeen() throws Exception {
		assertThat(stored("SELECT id || ' ' || item.name FROM item JOIN part ON id = item AND part.name = item.name"))
			.containsExactlyInAnyOrderElementsOf(this.seen);
		assertThat(stored("SELECT id FROM item")).hasSameSizeAs(this.seen);
		assertThat(stored("PRAGMA integrity_check")).containsExactly("ok");
	}

	/**
	 * A connection with a thread of its own. Those of one instance share their state in
	 * the driver.
	 */
	private final class Writer implements AutoCloseable {

		private final ExecutorService thread = Executors.newSingleThreadExecutor();

		private final Connection own;

		Writer(String instance) throws SQLException {
			this.own = connect("applicationName=" + instance);
			this.own.setAutoCommit(false);
		}

		/**
		 * Insert an item, and a part that refers to its generated key.
		 */
		void insert() throws Exception {
			String name = "item-" + UUID.randomUUID();
			long id = this.thread.submit(() -> {
				try (Statement insert = this.own.createStatement()) {
					insert.executeUpdate("INSERT INTO item (name) VALUES ('" + name + "')",
							Statement.RETURN_GENERATED_KEYS);
					ResultSet keys = insert.getGeneratedKeys();
					keys.next();
					long key = keys.getLong(1);
					insert.executeUpdate("INSERT INTO part VALUES (" + key + ", '" + name + "')");
					return key;
				}
			}).get();
			RowLockReplayTests.this.seen.add(id + " " + name);
		}

		long number(String sql) throws Exception {
			return this.thread.submit(() -> Sql.number(this.own, sql)).get();
		}

		Future<?> startCommit() {
			return this.thread.submit(() -> {
				this.own.commit();
				return null;
			});
		}

		void commit() throws Exception {
			startCommit().get();
		}

		@Override
		public void close() {
			this.thread.shutdownNow();
		}

	}

}
