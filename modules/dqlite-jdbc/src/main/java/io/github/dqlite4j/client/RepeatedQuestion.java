package io.github.dqlite4j.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;

/**
 * Keeps one connection to each node while a watch asks it the same again and again.
 * <p>
 * A busy node answers late, which is what makes the watch ask. With a TLS handshake for
 * each question, the watch would keep that node busy. So a connection also outlasts a
 * question that was given up, and serves the next one.
 *
 * @param <T> the answer
 */
final class RepeatedQuestion<T> {

	/**
	 * Longer than a watch pauses between two questions.
	 */
	private static final long IDLE_MILLIS = 1500;

	private final Map<NodeAddress, BlockingQueue<CompletableFuture<T>>> questions = new ConcurrentHashMap<>();

	private final NodeConnector connector;

	private final Duration timeout;

	private final Exchange<T> exchange;

	RepeatedQuestion(NodeConnector connector, Duration timeout, Exchange<T> exchange) {
		this.connector = connector;
		this.timeout = timeout;
		this.exchange = exchange;
	}

	/**
	 * Return the answer of a node to a request sent after this call.
	 * @throws IOException if it refuses, or does not answer in time
	 */
	T ask(NodeAddress node, Deadline deadline) throws IOException {
		CompletableFuture<T> answer = new CompletableFuture<>();
		this.questions.compute(node, (key, served) -> {
			BlockingQueue<CompletableFuture<T>> queue = (served != null) ? served : new LinkedBlockingQueue<>();
			queue.add(answer);
			if (served == null) {
				LeaderSearch.inBackground(() -> serve(node, queue));
			}
			return queue;
		});
		try {
			return answer.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new IOException("has not answered: " + ex, ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("the thread was interrupted");
		}
	}

	private void serve(NodeAddress node, BlockingQueue<CompletableFuture<T>> queue) {
		List<CompletableFuture<T>> asked = new ArrayList<>();
		Exception end = new IOException("its connection was closed");
		try (NodeConnection connection = this.connector.connect(node, Deadline.after(this.timeout))) {
			CompletableFuture<T> first = queue.poll();
			while (first != null) {
				asked.add(first);
				queue.drainTo(asked);
				T result = this.exchange.run(connection, Deadline.after(this.timeout));
				asked.forEach((answer) -> answer.complete(result));
				asked.clear();
				first = queue.poll(IDLE_MILLIS, TimeUnit.MILLISECONDS);
			}
		}
		catch (IOException | EngineException ex) {
			end = ex;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.questions.remove(node);
			queue.drainTo(asked);
			for (CompletableFuture<T> answer : asked) {
				answer.completeExceptionally(end);
			}
		}
	}

	interface Exchange<T> {

		T run(NodeConnection connection, Deadline deadline) throws IOException, EngineException;

	}

}
