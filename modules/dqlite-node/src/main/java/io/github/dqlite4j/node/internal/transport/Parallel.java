package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * Asks several nodes in parallel, so that a node that does not answer does not delay the
 * others.
 */
public final class Parallel {

	private static final ExecutorService THREADS = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 2, TimeUnit.SECONDS,
			new SynchronousQueue<>(), Parallel::newThread);

	private Parallel() {
	}

	private static Thread newThread(Runnable task) {
		Thread thread = new Thread(task, "dqlite-node-survey");
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Ask several nodes.
	 * @param <K> the type of the nodes
	 * @param <V> the type of the answers
	 * @param targets the nodes
	 * @param question the question
	 * @param timeout how long to wait for all of them, including the resolution of host
	 * names
	 * @return the answers, in the same order; all failed if the thread was interrupted
	 */
	public static <K, V> Map<K, Answer<V>> ask(Collection<K> targets, Question<K, V> question, Duration timeout) {
		List<K> asked = List.copyOf(targets);
		Map<K, Answer<V>> answers = new LinkedHashMap<>();
		try {
			List<Future<V>> futures = THREADS.invokeAll(
					asked.stream().map((target) -> (Callable<V>) () -> question.ask(target)).toList(),
					timeout.toMillis(), TimeUnit.MILLISECONDS);
			for (int i = 0; i < futures.size(); i++) {
				answers.put(asked.get(i), answer(futures.get(i)));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			asked.forEach((target) -> answers.put(target, new Answer<>(null, "the thread was interrupted")));
		}
		return answers;
	}

	private static <V> Answer<V> answer(Future<V> future) throws InterruptedException {
		try {
			return new Answer<>(future.get(), "");
		}
		catch (CancellationException ex) {
			return new Answer<>(null, "no answer in time");
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof IOException failure) {
				String message = failure.getMessage();
				return new Answer<>(null, (message != null) ? message : failure.getClass().getSimpleName());
			}
			throw new IllegalStateException(ex.getCause());
		}
	}

	/**
	 * A question to a node.
	 *
	 * @param <K> the type of the node
	 * @param <V> the type of the answer
	 */
	@FunctionalInterface
	public interface Question<K, V> {

		V ask(K target) throws IOException;

	}

	/**
	 * The result of a question.
	 *
	 * @param <V> the type of the answer
	 * @param value the answer, or {@code null} if there is none
	 * @param failure the reason if there is no answer
	 */
	public record Answer<V>(@Nullable V value, String failure) {
	}

}
