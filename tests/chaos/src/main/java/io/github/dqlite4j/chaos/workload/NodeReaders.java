package io.github.dqlite4j.chaos.workload;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.check.Access.Read;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * Two readers of the lists that stay with one node, like an application that has not
 * heard of the new leader. The node may refuse, but what it answers must be current.
 */
final class NodeReaders {

	/** The start of their names in the history. */
	static final String NAME = "reader at ";

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final int PAUSE_MILLIS = 10;

	private static final int RECONNECT_MILLIS = 200;

	private static final int REFUSALS_PER_CONNECTION = 50;

	private static final int BUFFER = 1024 * 1024;

	private final NodeAddress node;

	private final DatabaseName database;

	private final Lists lists;

	private final Setup setup;

	private volatile long answeredAt = System.nanoTime();

	NodeReaders(String node, String database, Lists lists, Setup setup) {
		this.setup = setup;
		this.node = NodeAddress.parse(node);
		this.database = new DatabaseName(database);
		this.lists = lists;
	}

	/**
	 * Read all the time, until the thread is interrupted.
	 */
	void readOften(Random random) throws InterruptedException {
		read(random, () -> {
			TimeUnit.MILLISECONDS.sleep(random.nextInt(this.setup.pauseMillis()) / 2);
			return this.lists.toRead(random);
		});
	}

	/**
	 * Read whenever a write has succeeded while the node was silent, until the thread is
	 * interrupted. A paused node finds this query when it goes on. The other reader
	 * proves nothing then, since it has asked before that write.
	 */
	void readAfterSilence(Random random) throws InterruptedException {
		read(random, () -> {
			while (this.lists.acknowledged().start() - this.answeredAt < SILENCE_NANOS) {
				TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
			}
			return this.lists.acknowledged().list();
		});
	}

	private void read(Random random, NextList next) throws InterruptedException {
		while (true) {
			try (NodeConnection connection = new NodeConnector(BUFFER, this.setup.tls(), null).connect(this.node,
					deadline())) {
				insist(connection, Request.open(this.database), Response.class);
				int statement = insist(connection, Request.prepare(ListStatements.SELECT), Response.Prepared.class)
					.id();
				for (int list = this.lists.toRead(random);; list = next.await()) {
					Parameters id = Parameters.of((long) list);
					query(connection, list, random.nextBoolean() ? Request.query(statement, id)
							: Request.query(ListStatements.SELECT, id));
				}
			}
			catch (IOException | EngineException ex) {
				// the node is not running, or is not the leader
				TimeUnit.MILLISECONDS.sleep(RECONNECT_MILLIS);
			}
		}
	}

	/**
	 * Repeat a request that only a leader accepts. A TLS handshake for each attempt would
	 * be most of a follower's load.
	 */
	private static <R extends Response> R insist(NodeConnection connection, Request request, Class<R> type)
			throws IOException, EngineException, InterruptedException {
		for (int i = 1; i < REFUSALS_PER_CONNECTION; i++) {
			try {
				return connection.exchange(request, type, deadline());
			}
			catch (EngineException ex) {
				TimeUnit.MILLISECONDS.sleep(RECONNECT_MILLIS);
			}
		}
		return connection.exchange(request, type, deadline());
	}

	private void query(NodeConnection connection, int list, Request request) throws IOException, EngineException {
		long start = System.nanoTime();
		RowBatch rows = connection.exchange(request, RowBatch.class, deadline());
		long end = System.nanoTime();
		this.answeredAt = end;
		Read read = new Read(list, ListStatements.parse(rows.next() ? rows.getText(0) : ""));
		this.lists.record(NAME + this.node, start, end, Outcome.OK, List.of(read));
	}

	private static Deadline deadline() {
		return Deadline.after(TIMEOUT);
	}

	/**
	 * Decides when and what to read.
	 */
	@FunctionalInterface
	private interface NextList {

		int await() throws InterruptedException;

	}

}
