package io.github.dqlite4j.benchmarks;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Distributes the operations of a run over several threads.
 */
final class Writers {

	private Writers() {
	}

	/**
	 * Run the operations, numbered from 1, each once on the next free thread.
	 * @param operations the number of operations
	 * @param write the operation
	 * @return the total duration
	 * @throws InterruptedException if the thread was interrupted
	 * @throws IllegalStateException if an operation failed
	 */
	static Measurement run(int operations, Write write) throws InterruptedException {
		AtomicInteger next = new AtomicInteger();
		long start = System.nanoTime();
		inThreads(Workload.THREADS, (writer) -> () -> {
			for (int operation = next.incrementAndGet(); operation <= operations; operation = next.incrementAndGet()) {
				write.run(writer, operation);
			}
			return null;
		});
		return new Measurement(operations, System.nanoTime() - start, 0);
	}

	/**
	 * Run tasks at the same time.
	 * @param count the number of tasks
	 * @param tasks returns the task for an index
	 * @return their results
	 * @throws InterruptedException if the thread was interrupted
	 * @throws IllegalStateException if a task failed
	 */
	static <T> List<T> inThreads(int count, IntFunction<Callable<T>> tasks) throws InterruptedException {
		ExecutorService threads = Executors.newFixedThreadPool(count);
		try {
			List<T> results = new ArrayList<>();
			for (Future<T> future : threads.invokeAll(IntStream.range(0, count).mapToObj(tasks).toList())) {
				results.add(future.get());
			}
			return results;
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("A writer failed: " + ex.getCause(), ex);
		}
		finally {
			threads.shutdown();
		}
	}

	/**
	 * An operation.
	 */
	@FunctionalInterface
	interface Write {

		/**
		 * Run the operation.
		 * @param writer the index of the thread
		 * @param operation the number of the operation
		 */
		void run(int writer, int operation) throws SQLException;

	}

}
