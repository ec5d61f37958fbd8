package io.github.dqlite4j.node.internal.supervisor;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SupervisedNode}.
 */
@Tag("slow")
class SupervisedNodeTests {

	@TempDir
	private Path directory;

	@Test
	void restartsWithItsDataAfterACrash() throws Exception {
		try (SupervisedNode node = start()) {
			Sql.execute(url(node), "CREATE TABLE t (a)", "INSERT INTO t VALUES (1)");
			long pid = node.state().pid();
			assertThat(pid).isNotEqualTo(ProcessHandle.current().pid());
			signal(pid, "ABRT");
			awaitRestart(node);
			assertThat(node.state().problem()).contains("process " + pid, "by signal 6");
			assertThat(node.state().pid()).isNotEqualTo(pid);
			assertThat(Sql.number(url(node), "SELECT count(*) FROM t")).isOne();
		}
	}

	@Test
	void callsFunctionsInJavaWithinItsHeap() throws Exception {
		try (SupervisedNode node = start()) {
			String verbatim = url(node) + "?verbatim=true";
			String length = "SELECT length(dqlite_jsonb('\"' || printf('%%.*c', %d, 'x') || '\"', NULL))";
			assertThat(Sql.number(verbatim, length.formatted(5_000_000))).isEqualTo(5_000_002);
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.number(verbatim, length.formatted(9_000_000)))
				.withMessageContaining("too large for dqlite_jsonb");
		}
	}

	@Test
	void ignoresSigterm() throws Exception {
		SupervisedNode node = start();
		ProcessHandle process = ProcessHandle.of(node.state().pid()).orElseThrow();
		try (node) {
			Sql.execute(url(node), "CREATE TABLE t (a)", "INSERT INTO t VALUES (1)");
			// service managers send it to all processes of an application
			signal(process.pid(), "TERM");
			for (int i = 0; i < 20; i++) {
				assertThat(Sql.number(url(node), "SELECT count(*) FROM t")).isOne();
			}
		}
		assertThat(process.isAlive()).isFalse();
		assertThat(node.state().restarts()).isZero();
		assertThat(node.state().running()).isFalse();
		DqliteNode.builder(this.directory).start().close();
	}

	@Test
	void endsWhenTheApplicationIsKilled() throws Exception {
		try (JavaProcess application = JavaProcess.start(SupervisingMain.class, this.directory.toString())) {
			ProcessHandle process = ProcessHandle.of(Long.parseLong(application.awaitLine("pid "))).orElseThrow();
			String address = application.awaitLine("address ");
			application.kill();
			Awaiting.until("the node has stopped", () -> !process.isAlive());
			try (SupervisedNode next = start()) {
				assertThat(next.address()).isEqualTo(address);
			}
		}
	}

	@Test
	void waitsForThePreviousNodeToStop() throws Exception {
		DqliteNode predecessor = DqliteNode.builder(this.directory).start();
		Thread end = new Thread(predecessor::close);
		try (predecessor) {
			SupervisedNodeBuilder builder = builder();
			end.start();
			builder.start().close();
		}
		end.join();
	}

	@Test
	void reportsTheSameFailuresAsANodeInThisProcess() throws Exception {
		try (DqliteNode other = DqliteNode.builder(this.directory.resolve("other")).start()) {
			NodeStartException here = startException(
					() -> DqliteNode.builder(this.directory.resolve("node")).address(other.address()).start());
			NodeStartException there = startException(
					() -> SupervisedNode.builder(this.directory.resolve("node")).address(other.address()).start());
			assertThat(there.reason()).isEqualTo(here.reason());
			assertThat(there.problem()).isEqualTo(here.problem());
			assertThat(there.remedy()).isEqualTo(here.remedy());
			assertThat(there).hasRootCauseMessage(there.getCause().getMessage())
				.cause()
				.hasMessageContaining("NodeStartup");
		}
	}

	@Test
	void reportsAMissingJavaProgram() {
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> builder().java(this.directory.resolve("no-java")).start())
			.withMessageContaining("no-java");
	}

	private static NodeStartException startException(Start start) throws Exception {
		try {
			start.run().close();
		}
		catch (NodeStartException ex) {
			return ex;
		}
		throw new AssertionError("The node has started");
	}

	private SupervisedNodeBuilder builder() {
		return SupervisedNode.builder(this.directory);
	}

	private SupervisedNode start() throws NodeStartException {
		return builder().start();
	}

	private static void awaitRestart(SupervisedNode node) throws Exception {
		Awaiting.until("the node is restarted", () -> node.state().restarts() == 1 && node.state().running());
	}

	private static String url(SupervisedNode node) {
		return "jdbc:dqlite://" + node.address() + "/db";
	}

	private static void signal(long pid, String signal) throws IOException, InterruptedException {
		List<String> command = List.of("sh", "-c", "kill -" + signal + " " + pid);
		assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
	}

	@FunctionalInterface
	private interface Start {

		AutoCloseable run() throws Exception;

	}

}
