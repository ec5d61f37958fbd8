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
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Keeps one connection to each voter while {@link LeaderWatch} asks again and again.
 * <p>
 * A busy node answers late, which is what makes the watch ask. With a TLS handshake for
 * each question, the watch would keep that node busy. So a connection also outlasts a
 * question that was given up, and serves the next one.
 */
final class VoterConnections {

	/**
	 * Longer than the watch pauses between two questions.
	 */
	private static final long IDLE_MILLIS = 1500;

	private final Map<NodeAddress, BlockingQueue<CompletableFuture<Response.Leader>>> questions = new ConcurrentHashMap<>();

	private final NodeConnector connector;

	private final Duration timeout;

	VoterConnections(NodeConnector connector, Duration timeout) {
		this.connector = connector;
		this.timeout = timeout;
	}

	/**
	 * Return the leader that a voter names in answer to a request sent after this call.
	 * @throws IOException if it knows none, or does not answer in time
	 */
	Response.Leader whoLeads(NodeAddress voter, Deadline deadline) throws IOException {
		CompletableFuture<Response.Leader> answer = new CompletableFuture<>();
		this.questions.compute(voter, (key, served) -> {
			BlockingQueue<CompletableFuture<Response.Leader>> queue = (served != null) ? served
					: new LinkedBlockingQueue<>();
			queue.add(answer);
			if (served == null) {
				LeaderSearch.inBackground(() -> serve(voter, queue));
			}
			return queue;
		});
		try {
			Response.Leader leader = answer.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
			if (!leader.isKnown()) {
				throw new IOException("knows no leader");
			}
			return leader;
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new IOException("has not answered: " + ex, ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("the thread was interrupted");
		}
	}

	private void serve(NodeAddress voter, BlockingQueue<CompletableFuture<Response.Leader>> queue) {
		List<CompletableFuture<Response.Leader>> asked = new ArrayList<>();
		Exception end = new IOException("its connection was closed");
		try (NodeConnection connection = this.connector.connect(voter, Deadline.after(this.timeout))) {
			CompletableFuture<Response.Leader> first = queue.poll();
			while (first != null) {
				asked.add(first);
				queue.drainTo(asked);
				Response.Leader leader = connection.exchange(Request.leader(), Response.Leader.class,
						Deadline.after(this.timeout));
				asked.forEach((answer) -> answer.complete(leader));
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
			this.questions.remove(voter);
			queue.drainTo(asked);
			for (CompletableFuture<Response.Leader> answer : asked) {
				answer.completeExceptionally(end);
			}
		}
	}

}
