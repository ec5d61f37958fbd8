package io.github.dqlite4j.jdbc;

import java.sql.PreparedStatement;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import io.github.dqlite4j.client.Await;
import io.github.dqlite4j.client.Reply;
import io.github.dqlite4j.client.ScriptedServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the stack between the application and the socket stays short.
 */
class StatementPathTests extends ScriptedTests {

	private static final int MOST_FRAMES = 10;

	private static final int MOST_CLASSES = 8;

	@Test
	void updateHasAShortStack() throws Exception {
		assertPath("INSERT INTO t VALUES (1)", Reply.result(1, 1), PreparedStatement::executeUpdate);
	}

	@Test
	void queryHasAShortStack() throws Exception {
		assertPath("SELECT a", Reply.rows(true, "a", 1), PreparedStatement::executeQuery);
	}

	private void assertPath(String sql, byte[] reply, Execution execution) throws Exception {
		ScriptedServer server = server();
		Thread caller = Thread.currentThread();
		AtomicReference<List<StackTraceElement>> path = new AtomicReference<>(List.of());
		server.on(sql, (call) -> {
			Await.until("the caller waits for the response", () -> {
				path.set(path(caller));
				return path.get().stream().anyMatch((frame) -> frame.getClassName().endsWith(".FrameReader"));
			});
			call.send(reply);
		});
		try (PreparedStatement statement = connect(server).prepareStatement(sql)) {
			execution.run(statement);
		}
		assertThat(path.get()).hasSizeLessThanOrEqualTo(MOST_FRAMES);
		assertThat(path.get().stream().map(StackTraceElement::getClassName).distinct())
			.hasSizeLessThanOrEqualTo(MOST_CLASSES);
	}

	/**
	 * Return the frames of the driver down to its use of the socket.
	 */
	private static List<StackTraceElement> path(Thread caller) {
		List<StackTraceElement> frames = Arrays.stream(caller.getStackTrace())
			.filter((frame) -> frame.getClassName().startsWith("io.github.dqlite4j."))
			.filter((frame) -> !frame.getClassName().contains("StatementPathTests"))
			.filter((frame) -> !frame.getClassName().contains("$$Lambda"))
			.toList();
		int reader = 0;
		while (reader < frames.size() - 1 && frames.get(reader + 1).getClassName().endsWith(".FrameReader")) {
			reader++;
		}
		return frames.subList(reader, frames.size());
	}

	/**
	 * Runs a statement.
	 */
	@FunctionalInterface
	private interface Execution {

		Object run(PreparedStatement statement) throws Exception;

	}

}
