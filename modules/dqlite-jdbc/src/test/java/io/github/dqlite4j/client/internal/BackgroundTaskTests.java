package io.github.dqlite4j.client.internal;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link BackgroundTask}.
 */
class BackgroundTaskTests {

	private final String name = "test-" + UUID.randomUUID();

	private final BackgroundTask task = new BackgroundTask(this.name);

	private final AtomicInteger rounds = new AtomicInteger();

	@AfterEach
	void close() {
		this.task.close();
	}

	@Test
	void loopSurvivesLackOfMemoryAndDiesOfOtherErrors() throws InterruptedException {
		runToEnd(this::failingRound);
		assertDiedInThirdRound();
	}

	@Test
	void scheduleSurvivesLackOfMemoryAndDiesOfOtherErrors() {
		ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
		try {
			Future<?> schedule = executor.scheduleWithFixedDelay(this.task.scheduled(this::failingRound), 0, 1,
					TimeUnit.MILLISECONDS);
			assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> schedule.get(1, TimeUnit.MINUTES));
			assertDiedInThirdRound();
		}
		finally {
			executor.shutdownNow();
		}
	}

	@Test
	void finishedLoopIsNotDead() throws InterruptedException {
		runToEnd(this.rounds::incrementAndGet);
		assertThat(this.rounds).hasValue(1);
		assertThat(deaths()).isEmpty();
	}

	@Test
	void interruptIsADeathOnlyWhileTheTaskIsOpen() throws InterruptedException {
		runToEnd(() -> Thread.currentThread().interrupt());
		assertThat(deaths()).singleElement().asString().contains("InterruptedException");
		this.task.close();
		assertThat(deaths()).isEmpty();
		runToEnd(() -> Thread.currentThread().interrupt());
		assertThat(deaths()).isEmpty();
	}

	private void failingRound() {
		switch (this.rounds.incrementAndGet()) {
			case 1 -> throw new OutOfMemoryError("unable to create native thread");
			case 2 -> throw new IllegalStateException();
			default -> throw new NoClassDefFoundError("Missing");
		}
	}

	private void assertDiedInThirdRound() {
		assertThat(this.rounds).hasValue(3);
		assertThat(deaths()).singleElement().asString().contains("NoClassDefFoundError: Missing", "Restart");
	}

	private void runToEnd(Runnable loop) throws InterruptedException {
		Thread thread = this.task.thread(loop);
		thread.start();
		TimeUnit.MINUTES.timedJoin(thread, 1);
		assertThat(thread.isAlive()).isFalse();
	}

	private List<String> deaths() {
		return BackgroundTask.deaths().stream().filter((death) -> death.contains(this.name)).toList();
	}

}
