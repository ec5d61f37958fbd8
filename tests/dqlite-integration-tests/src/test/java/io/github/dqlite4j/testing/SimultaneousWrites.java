package io.github.dqlite4j.testing;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Makes writers of one data source wait in a defined order, so that they commit together.
 */
public final class SimultaneousWrites {

	private SimultaneousWrites() {
	}

	/**
	 * Write on all connections at the same time.
	 * @param blocker the connection for which the writers wait
	 * @param blockingWrite its write
	 * @param writers the connections of the writers
	 * @param write the write of each
	 * @return the results
	 */
	public static List<Long> run(Connection blocker, String blockingWrite, List<Connection> writers, Write write)
			throws Exception {
		return run(blocker, blockingWrite, writers, write, () -> {
		});
	}

	/**
	 * Write on all connections at the same time.
	 * @param whenAllWait runs just before the blocker commits
	 * @return the results
	 */
	public static List<Long> run(Connection blocker, String blockingWrite, List<Connection> writers, Write write,
			Runnable whenAllWait) throws Exception {
		blocker.setAutoCommit(false);
		try (Statement statement = blocker.createStatement()) {
			statement.execute(blockingWrite);
		}
		List<Thread> threads = new ArrayList<>();
		ExecutorService executor = Executors.newFixedThreadPool(writers.size(), (task) -> {
			Thread thread = new Thread(task);
			threads.add(thread);
			return thread;
		});
		try {
			List<Future<Long>> futures = new ArrayList<>();
			for (int i = 0; i < writers.size(); i++) {
				int number = i;
				futures.add(executor.submit(() -> write.run(writers.get(number), number)));
				awaitWaiting(threads.get(i));
			}
			whenAllWait.run();
			blocker.commit();
			List<Long> results = new ArrayList<>();
			for (Future<Long> future : futures) {
				results.add(future.get(60, TimeUnit.SECONDS));
			}
			return results;
		}
		catch (ExecutionException ex) {
			throw new AssertionError("A writer failed", ex.getCause());
		}
		finally {
			blocker.rollback();
			blocker.setAutoCommit(true);
			executor.shutdownNow();
		}
	}

	private static void awaitWaiting(Thread thread) {
		Awaiting.until("the writer is waiting",
				() -> Set.of(Thread.State.TIMED_WAITING, Thread.State.WAITING).contains(thread.getState()));
	}

	/**
	 * A write.
	 */
	@FunctionalInterface
	public interface Write {

		/**
		 * Write.
		 * @param connection the connection
		 * @param number the index of the writer
		 * @return the result
		 * @throws SQLException if the write fails
		 */
		long run(Connection connection, int number) throws SQLException;

	}

}
