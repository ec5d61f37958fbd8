package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.node.internal.engine.LibC;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.engine.NativeNode.TlsSockets;

/**
 * The encrypted connections that the engine of a node reads and writes itself. It owns
 * their sockets, and the {@link LinkCipher} converts their records.
 */
final class DirectLinks implements Closeable {

	private final Map<Long, Link> open;

	private final TlsSockets sockets;

	private DirectLinks(Map<Long, Link> open, TlsSockets sockets) {
		this.open = open;
		this.sockets = sockets;
	}

	/**
	 * Give a node its cipher.
	 */
	static DirectLinks of(NativeNode node, TlsLinks links) {
		Map<Long, Link> open = new ConcurrentHashMap<>();
		return new DirectLinks(open, node.encryptBy(new LinkCipher(open, links)));
	}

	/**
	 * Have the engine serve an accepted connection.
	 * @param readers closes the link if it belongs to a reader that is withdrawn
	 */
	void admit(String peer, DirectChannel channel, ReaderGate readers) throws IOException {
		ReaderId reader = channel.reader();
		if (reader != null) {
			readers.admit(reader, channel);
		}
		handOver(peer, channel, (link) -> {
			if (reader != null) {
				readers.watch(reader, link);
			}
			this.sockets.admit(link.descriptor, link.id, (reader != null) ? reader.name() : null);
		});
	}

	/**
	 * Prepare a connection that the engine has dialed.
	 * @return the descriptor, which must go to the engine
	 */
	int attach(String peer, DirectChannel channel) throws IOException {
		return handOver(peer, channel, (link) -> {
			SocketSettings.applyToPeer(link.descriptor);
			this.sockets.attach(link.descriptor, link.id);
		});
	}

	private int handOver(String peer, DirectChannel channel, Handover handover) throws IOException {
		Link link = new Link(peer, channel);
		boolean taken = false;
		try {
			this.open.put(link.id, link);
			link.descriptor = channel.descriptor().detach();
			handover.run(link);
			taken = true;
			return link.descriptor;
		}
		finally {
			link.isNew = false;
			if (!taken && link.descriptor >= 0) {
				LibC.INSTANCE.close(link.descriptor);
			}
		}
	}

	/**
	 * Drop the keys of the links that the engine has closed. It does not call Java for
	 * that, because a call can fail on a full heap.
	 */
	void forgetClosed() {
		this.open.values().removeIf((link) -> !link.isOpen());
	}

	@Override
	public void close() {
		this.open.values().forEach(Link::close);
	}

	/**
	 * A connection that the engine has, or is about to get.
	 */
	final class Link extends LinkCipher.Session implements Closeable {

		/**
		 * Nodes of several class loaders can share an engine, so a counter would not do.
		 */
		private final long id = ThreadLocalRandom.current().nextLong();

		private volatile int descriptor = -1;

		private volatile boolean isNew = true;

		private Link(String peer, DirectChannel channel) {
			super(peer, channel.cipher());
		}

		boolean isOpen() {
			return this.isNew || DirectLinks.this.sockets.isOpen(this.descriptor, this.id);
		}

		@Override
		public void close() {
			DirectLinks.this.sockets.hangUp(this.descriptor, this.id);
		}

	}

	/**
	 * Gives a link to the engine, as its last step.
	 */
	@FunctionalInterface
	private interface Handover {

		void run(Link link) throws IOException;

	}

}
