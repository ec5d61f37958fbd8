package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what is logged when one transaction keeps other writers waiting.
 */
@Tag("slow")
class PauseLogTests {

	private static final String PATIENT = "busyTimeout=5m";

	private static final Duration SEVERAL_LOOKS = Duration.ofSeconds(3);

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j");

	private final List<String> lines = new CopyOnWriteArrayList<>();

	private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

		@Override
		protected void append(ILoggingEvent event) {
			PauseLogTests.this.lines.add(event.getFormattedMessage());
		}

	};

	private final CountDownLatch written = new CountDownLatch(1);

	private final CountDownLatch answered = new CountDownLatch(1);

	@BeforeEach
	void listen() throws SQLException {
		Sql.execute(node.connect(), "create table t (id int primary key, n int)",
				"insert into t values (1, 0), (2, 0)");
		this.appender.start();
		this.logger.addAppender(this.appender);
	}

	@AfterEach
	void stopListening() {
		this.answered.countDown();
		this.logger.detachAppender(this.appender);
	}

	@Test
	void holderOfTheWholeLockIsNamedOnceWhenAnotherInstanceWaits() throws Exception {
		FutureTask<Void> holder = start(() -> placeOrder(node.connect("?rowLocks=false&" + PATIENT)));
		assertThat(Awaiting.holdsWithin(SEVERAL_LOOKS, () -> !logged("pauses").isEmpty())).isFalse();
		try (SteppedClient other = new SteppedClient(node, PATIENT)) {
			other.waitsIn(increment(2));
			Awaiting.until("the holder is named", () -> !logged("pauses").isEmpty());
			assertThat(Awaiting.holdsWithin(SEVERAL_LOOKS, () -> logged("pauses").size() > 1)).isFalse();
			this.answered.countDown();
			holder.get();
			assertThat(other.answer()).isEqualTo("1");
		}
		assertThat(logged("pauses")).singleElement()
			.asString()
			.contains("PauseLogTests.placeOrder pauses", "PauseLogTests.java:", "update t set");
	}

	@Test
	void holderOfRowsIsOnlyNamedWhenSomebodyWantsThem() throws Exception {
		FutureTask<Void> holder = start(() -> sendMail(node.connect("?" + PATIENT)));
		try (SteppedClient other = new SteppedClient(node, PATIENT)) {
			other.runs(increment(2), "commit");
			assertThat(Awaiting.holdsWithin(SEVERAL_LOOKS, () -> !logged("pauses").isEmpty())).isFalse();
			other.waitsIn(increment(1));
			Awaiting.until("the holder is named", () -> !logged("PauseLogTests.sendMail pauses").isEmpty());
			this.answered.countDown();
			holder.get();
		}
	}

	@Test
	void holderThatCalculatesIsNamed() throws Exception {
		FutureTask<Void> holder = start(() -> renderInvoice(node.connect("?" + PATIENT)));
		try (SteppedClient other = new SteppedClient(node, PATIENT)) {
			other.waitsIn(increment(1));
			Awaiting.until("the holder is named", () -> !logged("PauseLogTests.renderInvoice pauses").isEmpty());
			this.answered.countDown();
			holder.get();
		}
	}

	@Test
	void holderThatWaitsInTheDriverIsNotNamed() throws Exception {
		Sql.execute(node.url() + "_audit", "create table t (id int primary key, n int)", "insert into t values (1, 0)");
		try (Connection busy = DriverManager.getConnection(node.url() + "_audit");
				SteppedClient other = new SteppedClient(node, PATIENT)) {
			busy.setAutoCommit(false);
			Sql.execute(busy, increment(1));
			FutureTask<Void> holder = start(() -> audit(node.connect("?" + PATIENT)));
			other.waitsIn(increment(1));
			boolean named = Awaiting.holdsWithin(SEVERAL_LOOKS, () -> !logged("Sql.execute pauses").isEmpty());
			busy.commit();
			holder.get();
			assertThat(named).isFalse();
		}
	}

	@Test
	void leaderWithoutRowLocksKeepsOneLockWithoutAWarning() throws Exception {
		try (EarlierEngineProxy proxy = EarlierEngineProxy.withoutRowLocks(node.address());
				Connection connection = DriverManager
					.getConnection(node.url().replace(node.address(), proxy.address()) + "?" + PATIENT);
				SteppedClient other = new SteppedClient(node, PATIENT)) {
			connection.setAutoCommit(false);
			for (int i = 0; i < 2; i++) {
				Sql.execute(connection, increment(1));
				other.waitsIn(increment(2));
				connection.commit();
				assertThat(other.answer()).isEqualTo("1");
				other.runs("commit");
			}
		}
		assertThat(logged("rowLocks")).isEmpty();
	}

	private Void placeOrder(Connection connection) throws Exception {
		write(connection);
		this.answered.await();
		connection.commit();
		return null;
	}

	private Void sendMail(Connection connection) throws Exception {
		write(connection);
		this.answered.await();
		connection.commit();
		return null;
	}

	private Void renderInvoice(Connection connection) throws Exception {
		write(connection);
		while (this.answered.getCount() > 0) {
			Thread.onSpinWait();
		}
		connection.commit();
		return null;
	}

	private Void audit(Connection connection) throws Exception {
		write(connection);
		Sql.execute(node.url() + "_audit?" + PATIENT, increment(1));
		connection.commit();
		return null;
	}

	private void write(Connection connection) throws SQLException {
		connection.setAutoCommit(false);
		Sql.execute(connection, increment(1));
		this.written.countDown();
	}

	private FutureTask<Void> start(Callable<Void> transaction) throws InterruptedException {
		FutureTask<Void> task = new FutureTask<>(transaction);
		new Thread(task).start();
		this.written.await();
		return task;
	}

	private List<String> logged(String words) {
		return this.lines.stream().filter((line) -> line.contains(words)).toList();
	}

	private static String increment(int id) {
		return "update t set n = n + 1 where id = " + id;
	}

}
