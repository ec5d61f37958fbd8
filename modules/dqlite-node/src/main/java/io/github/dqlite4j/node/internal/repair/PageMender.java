package io.github.dqlite4j.node.internal.repair;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.engine.NativeNode.BadPage;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other members for the pages that this node can't read, and offers their
 * answers to the engine. It needs no leader. Each member is asked on a thread of its own,
 * which only exists meanwhile, so one that does not answer delays nothing.
 */
public final class PageMender implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(PageMender.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	/** For a member that reads the page from its disk. */
	private static final Duration READING = Duration.ofMillis(2);

	/** The pause between two questions is this part of the time since the first. */
	private static final int PART_OF_AGE = 4;

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

	private final long id;

	private final NodeEndpoint own;

	private final NativeNode node;

	private final Transport transport;

	private final BackgroundTask task = new BackgroundTask("dqlite-pages");

	private final Set<String> asked = ConcurrentHashMap.newKeySet();

	private List<BadPage> wanted = List.of();

	private long wantedSince;

	private Deadline pause = Deadline.within(Duration.ZERO);

	/**
	 * Create the mender of a running node.
	 * @param id its id
	 * @param own where it answers
	 * @param node the node
	 * @param transport how the others are reached
	 */
	public PageMender(long id, NodeEndpoint own, NativeNode node, Transport transport) {
		this.id = id;
		this.own = own;
		this.node = node;
		this.transport = transport;
	}

	/**
	 * Begin to ask if pages are bad. This is to be called often, by one thread.
	 */
	public void look() {
		List<BadPage> bad = this.node.badPages();
		if (!bad.isEmpty() && !bad.equals(this.wanted)) {
			this.wanted = bad;
			this.wantedSince = System.nanoTime();
		}
		else if (bad.isEmpty() || !this.pause.isOver()) {
			return;
		}
		long age = System.nanoTime() - this.wantedSince;
		this.pause = Deadline.within(Duration.ofNanos(Math.min(age / PART_OF_AGE, LONGEST_PAUSE.toNanos())));
		inBackground(this.own.toString(), () -> {
			for (NodeInfo member : new NodeClient(this.own, TIMEOUT).members()) {
				if (member.id() != this.id && member.role() != NodeRole.SPARE) {
					inBackground(member.address(), () -> fetch(bad, member));
				}
			}
		});
	}

	private void inBackground(String node, Question question) {
		if (!this.asked.add(node)) {
			return;
		}
		this.task.thread(() -> {
			try {
				question.ask();
			}
			catch (IOException ex) {
				logger.debug("The dqlite node at {} has not helped with bad pages: {}", node, ex.toString());
			}
			finally {
				this.asked.remove(node);
			}
		}).start();
	}

	private void fetch(List<BadPage> bad, NodeInfo member) throws IOException {
		NodeEndpoint endpoint = this.transport.endpointOf(NodeAddress.parse(member.address()));
		try (NodeSession session = new NodeSession(endpoint, TIMEOUT)) {
			for (BadPage page : bad) {
				fetch(page, session);
			}
		}
	}

	private void fetch(BadPage page, NodeSession session) throws IOException {
		Deadline patience = Deadline.within(TIMEOUT);
		while (true) {
			try {
				RowBatch answer = session.ask(Request.page(page.database(), page.number()), RowBatch.class);
				if (answer.next()) {
					this.node.offer(page, answer.getLong(0), answer.getBytes(1));
				}
				return;
			}
			catch (RefusedException ex) {
				if (!ex.isBusy()) {
					// it lacks the page too, or is of an earlier release
					return;
				}
				if (patience.isOver()) {
					throw ex;
				}
				LockSupport.parkNanos(READING.toNanos());
			}
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

	@FunctionalInterface
	private interface Question {

		void ask() throws IOException;

	}

}
