package io.github.dqlite4j.node;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.supervisor.ChildNode;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNodeBuilder;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Injects errors into the background threads of a node.
 */
@Tag("slow")
class BackgroundThreadsTests {

	private static final long PLENTY = 1L << 30;

	private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();

	private final FailingLog log = new FailingLog();

	@TempDir
	private Path directory;

	@BeforeEach
	void addFilter() {
		this.logging.addTurboFilter(this.log);
	}

	@AfterEach
	void closedNodesLeaveNoDeaths() {
		this.logging.getTurboFilterList().remove(this.log);
		assertThat(BackgroundTask.deaths()).isEmpty();
	}

	@Test
	void diskWatchFinishesAStopThatLackedMemory() throws Exception {
		AtomicLong left = new AtomicLong(PLENTY);
		try (DqliteNode node = builder("a").diskReserve(32L << 20).start((path) -> left::get)) {
			this.log.failOnce("dqlite-disk");
			left.set(0);
			Awaiting.until("the node stops", () -> !node.isRunning());
			this.log.awaitFailure();
			left.set(PLENTY);
			Awaiting.until("the node runs again", node::isRunning);
		}
	}

	@Test
	void agentSurvivesLackOfMemory() throws Exception {
		try (DqliteNode first = builder("a").start()) {
			this.log.failOnce("dqlite-node-" + NodeAddress.parse(first.address()).port());
			try (DqliteNode second = builder("b").join(List.of(first.address())).start()) {
				this.log.awaitFailure();
				Awaiting.until("the agent knows the new member",
						() -> first.members().stream().anyMatch((member) -> member.id() == second.id()));
			}
		}
	}

	@Test
	void noticesSurviveLackOfMemory() throws Exception {
		try (DqliteNode node = DqliteNode
			.builder(NodeOptions.of(this.directory).with(NodeKey.IDLE_TRANSACTION_TIMEOUT, "1s"))
			.start()) {
			Sql.execute(url(node), "CREATE TABLE t (a)");
			for (int i = 0; i < 2; i++) {
				this.log.failOnce("dqlite-notices");
				try (Connection idle = DriverManager.getConnection(url(node))) {
					idle.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
					idle.setAutoCommit(false);
					Sql.execute(idle, "INSERT INTO t VALUES (1)");
					CompletableFuture
						.runAsync(() -> assertThatNoException().isThrownBy(
								() -> Sql.execute(url(node) + "?busyTimeout=240000", "INSERT INTO t VALUES (2)")))
						.join();
					assertThatException().isThrownBy(idle::commit).withMessageContaining("idle");
					this.log.awaitFailure();
				}
			}
		}
	}

	@Test
	void deadArchiverIsListed() throws Exception {
		try (DqliteNode node = builder("a").archiveStore(storeThatThrowsOnce(new NoClassDefFoundError("Sdk")))
			.start()) {
			Sql.execute(url(node), "CREATE TABLE t (a)");
			assertThat(awaitDeath()).contains("dqlite-archive-", "NoClassDefFoundError: Sdk", "Restart");
		}
	}

	@Test
	void separateProcessIsServedAndRestartedDespiteLackOfMemory() throws Exception {
		this.log.failOnce("dqlite-node-output-");
		try (SupervisedNode node = supervised().archiveStore(storeThatThrowsOnce(new OutOfMemoryError())).start()) {
			this.log.awaitFailure();
			Sql.execute(url(node), "CREATE TABLE t (a)");
			Awaiting.until("the archive has the commit",
					() -> this.directory.resolve("archive").toFile().list().length > 0
							&& node.archiveStatus().lag().isZero() && node.archiveStatus().problem() == null);
			this.log.failOnce("dqlite-node-supervisor");
			ProcessHandle.of(node.state().pid()).orElseThrow().destroyForcibly();
			this.log.awaitFailure();
			Awaiting.until("the node is restarted", () -> node.state().restarts() == 1);
			assertThat(Sql.number(url(node), "SELECT count(*) FROM t")).isZero();
		}
	}

	@Test
	void deathInASeparateProcessIsListedHere() throws Exception {
		Path java = Files.writeString(this.directory.resolve("java"),
				"#!/bin/sh\nexec '" + String.join("' '", JavaProcess.command("-cp",
						System.getProperty("java.class.path"), ChildWithoutDiskWatch.class.getName())) + "'\n");
		assertThat(java.toFile().setExecutable(true)).isTrue();
		try (SupervisedNode node = supervised().java(java).start()) {
			assertThat(awaitDeath()).contains("dqlite-disk", "InterruptedException", "Restart");
			assertThat(node.state().running()).isTrue();
		}
	}

	private static String awaitDeath() {
		Awaiting.until("a thread has died", () -> !BackgroundTask.deaths().isEmpty());
		return BackgroundTask.deaths().get(0);
	}

	private ArchiveStore storeThatThrowsOnce(Error error) throws IOException {
		ArchiveStore store = ArchiveStore.open("file:" + Files.createDirectory(this.directory.resolve("archive")),
				Map.of());
		AtomicBoolean thrown = new AtomicBoolean();
		return (ArchiveStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { ArchiveStore.class },
				(proxy, method, arguments) -> {
					if (method.getName().equals("put") && !thrown.getAndSet(true)) {
						throw error;
					}
					try {
						return method.invoke(store, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
	}

	private DqliteNode.Builder builder(String name) {
		return DqliteNode.builder(this.directory.resolve(name));
	}

	private SupervisedNodeBuilder supervised() {
		return SupervisedNode.builder(this.directory.resolve("a"));
	}

	private static String url(RunningNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

	/**
	 * Runs out of memory when a certain thread next logs something.
	 */
	private static final class FailingLog extends TurboFilter {

		private volatile @Nullable String thread;

		void failOnce(String threadPrefix) {
			this.thread = threadPrefix;
		}

		void awaitFailure() {
			Awaiting.until(this.thread + " logs", () -> this.thread == null);
		}

		@Override
		public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] values,
				Throwable cause) {
			String prefix = this.thread;
			if (prefix != null && Thread.currentThread().getName().startsWith(prefix)
					&& !logger.getName().equals(BackgroundTask.class.getName())) {
				this.thread = null;
				throw new OutOfMemoryError("injected");
			}
			return FilterReply.NEUTRAL;
		}

	}

	static final class ChildWithoutDiskWatch {

		private ChildWithoutDiskWatch() {
		}

		public static void main(String[] args) throws Exception {
			new Thread(() -> Awaiting.until("the disk watch is interrupted", () -> {
				Thread.getAllStackTraces()
					.keySet()
					.stream()
					.filter((thread) -> thread.getName().equals("dqlite-disk"))
					.findAny()
					.orElseThrow()
					.interrupt();
				return true;
			})).start();
			ChildNode.runAndExit();
		}

	}

}
