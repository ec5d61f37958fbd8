package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that writers with the default timeouts survive long work of others.
 */
@Tag("slow")
class WaitingWriterTests {

	private static final String INSERT = "insert into note values (1)";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@BeforeEach
	void createTables() throws SQLException {
		Sql.execute(node.url(), "create table note (n int)", "create table job (n int)");
	}

	@Test
	void defaultWaitLastsWhileTheHolderWorksButAChosenOneDoesNot() throws Exception {
		try (SteppedClient holder = new SteppedClient(node, "");
				SteppedClient patient = new SteppedClient(node, "");
				SteppedClient serializable = new SteppedClient(node, "transactionMode=immediate");
				SteppedClient busy = new SteppedClient(node, "busyTimeout=6s");
				SteppedClient locking = new SteppedClient(node, "")) {
			holder.runs("select 1 for update", "create table other (n int)");
			patient.waitsIn(() -> insertAndCommit(patient.connection));
			serializable.waitsIn(() -> insertAndCommit(serializable.connection));
			locking.runs("set lock_timeout = '5s'").waitsIn(INSERT);
			busy.waitsIn(INSERT);
			Awaiting.until("the chosen timeouts have passed", () -> {
				holder.runs("insert into other values (1)");
				return busy.hasAnswer() && locking.hasAnswer();
			});
			assertThat(busy.answer()).startsWith("40001");
			assertThat(locking.answer()).startsWith("55P03");
			holder.runs("commit");
			assertThat(patient.answer()).isEqualTo("committed");
			assertThat(serializable.answer()).isEqualTo("committed");
		}
	}

	@Test
	void migrationGetsItsTurnAmongLongTransactionsThatAlwaysOverlap() throws Exception {
		AtomicBoolean isOver = new AtomicBoolean();
		AtomicInteger commits = new AtomicInteger();
		List<Future<?>> writers = new ArrayList<>();
		try (ExecutorService threads = Executors.newCachedThreadPool()) {
			try {
				for (int pause : List.of(0, 0, 430, 610, 770)) {
					writers.add(threads.submit(writer(Duration.ofMillis(pause), isOver, commits)));
				}
				Awaiting.until("all write", () -> commits.get() > 100);
				for (int i = 0; i < 3; i++) {
					Sql.execute(node.url(), "create table added_" + i + " (n int)");
				}
			}
			finally {
				isOver.set(true);
			}
			for (Future<?> writer : writers) {
				writer.get();
			}
		}
		try (Connection reader = node.connect()) {
			assertThat(Sql.number(reader, "select (select count(*) from note) + (select count(*) from job)"))
				.isEqualTo(commits.get());
		}
	}

	private static String insertAndCommit(Connection connection) throws SQLException {
		Sql.execute(connection, INSERT);
		connection.commit();
		return "committed";
	}

	private static Callable<Void> writer(Duration pause, AtomicBoolean isOver, AtomicInteger commits) {
		return () -> {
			try (Connection connection = node.connect()) {
				connection.setAutoCommit(false);
				while (!isOver.get()) {
					Sql.execute(connection, pause.isZero() ? INSERT : "insert into job values (1)");
					Awaiting.holdsWithin(pause, isOver::get);
					connection.commit();
					commits.incrementAndGet();
				}
			}
			return null;
		};
	}

}
