package io.github.dqlite4j.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Work on a thread of its own that stops at one point until the test lets it go on, such
 * as a transaction that calls another service.
 */
public final class PausedWork implements AutoCloseable {

	private final CompletableFuture<Void> paused = new CompletableFuture<>();

	private final CompletableFuture<Void> resumed = new CompletableFuture<>();

	private final CompletableFuture<Void> ended;

	private PausedWork(Consumer<Runnable> work) {
		this.ended = CompletableFuture.runAsync(() -> work.accept(this::pause), (task) -> new Thread(task).start());
	}

	/**
	 * Start work, and return when it pauses.
	 * @param work gets what it runs to pause
	 */
	public static PausedWork start(Consumer<Runnable> work) {
		PausedWork started = new PausedWork(work);
		await(CompletableFuture.anyOf(started.paused, started.ended));
		return started;
	}

	private void pause() {
		this.paused.complete(null);
		this.resumed.join();
	}

	/**
	 * Let the work go on.
	 * @return its end
	 */
	public CompletableFuture<Void> resume() {
		this.resumed.complete(null);
		return this.ended;
	}

	/**
	 * Let the work go on, and wait until it has succeeded.
	 */
	public void finish() {
		await(resume());
	}

	/**
	 * Let the work go on, so that a failed test leaves no lock behind.
	 */
	@Override
	public void close() {
		await(resume().exceptionally((ex) -> null));
	}

	private static void await(CompletableFuture<?> future) {
		future.copy().orTimeout(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS).join();
	}

}
