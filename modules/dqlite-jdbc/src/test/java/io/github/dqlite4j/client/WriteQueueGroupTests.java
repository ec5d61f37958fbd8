package io.github.dqlite4j.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for waiting writers whose writes run in the group of another one.
 */
class WriteQueueGroupTests extends AbstractSessionTests {

	private final WriteQueue queue = new WriteQueue();

	/**
	 * A waiting writer. The outcome is a permit or nothing, and whether the thread was
	 * interrupted.
	 */
	private record Writer(Thread thread, CompletableFuture<String> outcome) {

		String get() throws Exception {
			return this.outcome.get(20, TimeUnit.SECONDS);
		}

		void awaitTaken() {
			Awaiting.until("the writer waits for its group", () -> Arrays.stream(this.thread.getStackTrace())
				.anyMatch((frame) -> frame.getMethodName().equals("awaitSettled")));
		}

		void awaitState(Thread.State state) {
			Awaiting.until("the writer waits", () -> this.thread.getState() == state);
		}

	}

	private Writer start(boolean offers, Deadline deadline) {
		CompletableFuture<String> outcome = new CompletableFuture<>();
		Thread thread = new Thread(() -> {
			GroupedWrite write = offers ? GroupedWrite.offer(this.session, "INSERT", Parameters.NONE) : null;
			try (WriteQueue.@Nullable Permit permit = this.queue.acquire(this, deadline, write)) {
				outcome.complete(((permit != null) ? "turn" : "settled " + write.result().rowsAffected())
						+ (Thread.interrupted() ? ", interrupted" : ""));
			}
			catch (Exception ex) {
				outcome.completeExceptionally(ex);
			}
		});
		thread.start();
		Awaiting.until("the writer waits", () -> thread.getState() == Thread.State.TIMED_WAITING || outcome.isDone());
		return new Writer(thread, outcome);
	}

	private static void settle(List<GroupedWrite> group) {
		for (int i = 0; i < group.size(); i++) {
			group.get(i).committed(new Response.Result(0, i), 1);
		}
	}

	@Test
	void groupableWritesAreTakenInOrderAndOthersKeepTheirPlaces() throws Exception {
		List<Writer> writers = new ArrayList<>();
		try (WriteQueue.Permit permit = this.queue.acquire(Deadline.NEVER)) {
			assertThat(permit.hasFollowers()).isFalse();
			writers.add(start(false, Deadline.NEVER));
			assertThat(permit.hasFollowers()).isFalse();
			for (boolean offers : new boolean[] { true, true, false, true, true }) {
				writers.add(start(offers, Deadline.NEVER));
			}
			assertThat(permit.hasFollowers()).isTrue();
			List<GroupedWrite> group = permit.takeFollowers(3);
			assertThat(group).hasSize(3);
			settle(group);
			assertThat(writers.get(1).get()).isEqualTo("settled 0");
			assertThat(writers.get(2).get()).isEqualTo("settled 1");
			assertThat(writers.get(4).get()).isEqualTo("settled 2");
			assertThat(writers.get(0).outcome()).isNotDone();
			assertThat(permit.hasFollowers()).isTrue();
		}
		for (int other : new int[] { 0, 3, 5 }) {
			assertThat(writers.get(other).get()).isEqualTo("turn");
		}
	}

	@Test
	void takenWriteIsAwaitedBeyondTheDeadline() throws Exception {
		try (WriteQueue.Permit permit = this.queue.acquire(Deadline.NEVER)) {
			Writer writer = start(true, Deadline.after(Duration.ofSeconds(2)));
			List<GroupedWrite> group = permit.takeFollowers(3);
			writer.awaitTaken();
			settle(group);
			assertThat(writer.get()).isEqualTo("settled 0");
		}
	}

	@Test
	void writeThatWasNotTakenTimesOut() throws Exception {
		try (WriteQueue.Permit permit = this.queue.acquire(Deadline.NEVER)) {
			Writer writer = start(true, Deadline.after(Duration.ofMillis(50)));
			assertThatExceptionOfType(ExecutionException.class).isThrownBy(writer::get)
				.withCauseInstanceOf(TimeoutException.class);
			assertThat(permit.takeFollowers(3)).isEmpty();
		}
	}

	@Test
	void interruptIsRestoredAfterTheTakenWriteIsSettled() throws Exception {
		try (WriteQueue.Permit permit = this.queue.acquire(Deadline.NEVER)) {
			Writer writer = start(true, Deadline.NEVER);
			List<GroupedWrite> group = permit.takeFollowers(3);
			writer.thread().interrupt();
			writer.awaitTaken();
			settle(group);
			assertThat(writer.get()).isEqualTo("settled 0, interrupted");
		}
	}

	@Test
	void writeOfAClosedConnectionIsNotTaken() throws Exception {
		try (WriteQueue.Permit permit = this.queue.acquire(Deadline.NEVER)) {
			Writer writer = start(true, Deadline.NEVER);
			this.session.close();
			assertThat(permit.hasFollowers()).isFalse();
			assertThat(permit.takeFollowers(3)).isEmpty();
			assertThat(writer.outcome()).isNotDone();
		}
	}

	@Test
	void largeValuesAreNotGrouped() {
		assertThat(GroupedWrite.offer(this.session, "INSERT", Parameters.of("a".repeat(4_000)))).isNotNull();
		assertThat(GroupedWrite.offer(this.session, "INSERT", Parameters.of("a".repeat(5_000)))).isNull();
	}

}
