package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays an encrypted connection that the engine can't take over, with one thread and one
 * buffer for each direction. When one direction ends, the other can continue for a while.
 * When one fails, both are closed.
 */
final class TlsLink implements Closeable {

	private static final Logger logger = LoggerFactory.getLogger(TlsLink.class);

	private static final int BUFFER_SIZE = 16 * 1024;

	/**
	 * What fits into one record. The JDK splits 16 KiB into two, the second of 17 bytes,
	 * and each record wakes the peer.
	 */
	private static final int RECORD_SIZE = BUFFER_SIZE - 64;

	/**
	 * How long one direction can continue after the other has ended. The engine closes a
	 * connection when its peer ends one direction.
	 */
	private static final Duration HALF_LIFE = Duration.ofSeconds(10);

	private final String peer;

	private final TlsChannel remote;

	private final NativeSocket local;

	private final EngineFeed feed;

	private final TlsLinks links;

	private final AtomicInteger directions = new AtomicInteger(2);

	private final AtomicBoolean lingers = new AtomicBoolean();

	private final AtomicBoolean ending = new AtomicBoolean();

	private volatile boolean sending;

	private volatile boolean closed;

	private volatile @Nullable ScheduledFuture<?> end;

	TlsLink(String peer, TlsChannel remote, NativeSocket local, TlsLinks links) {
		this.peer = peer;
		this.remote = remote;
		this.local = local;
		this.feed = new EngineFeed(local, (task) -> links.start(task, "dqlite-tls-backlog"));
		this.links = links;
	}

	/**
	 * Copy data from the network to the engine until the connection ends.
	 */
	void decrypt() {
		carry(() -> copy(this.remote.input(), BUFFER_SIZE, this.feed::write), this.feed::end);
	}

	/**
	 * Copy data from the engine to the network until the connection ends.
	 */
	void encrypt() {
		carry(() -> {
			OutputStream out = this.remote.tls().getOutputStream();
			copy(this.local.input(), RECORD_SIZE, (bytes, length) -> {
				this.sending = true;
				out.write(bytes, 0, length);
				this.sending = false;
			});
			linger();
		}, this.remote.tls()::shutdownOutput);
	}

	/**
	 * A thread that waits for a peer that takes no data does not see the engine close the
	 * connection, so another one must look.
	 */
	void checkEngine() {
		if (this.sending && this.local.hasHungUp()) {
			linger();
		}
	}

	/**
	 * Give the peer some time to read the last response of the engine.
	 */
	private void linger() {
		if (this.lingers.compareAndSet(false, true)) {
			this.links.linger(this);
			closeSoon();
		}
	}

	private void closeSoon() {
		if (this.ending.compareAndSet(false, true)) {
			this.end = this.links.closeAfter(this, HALF_LIFE);
		}
		if (this.closed) {
			// the timer would keep the buffers of a link that was closed meanwhile
			close();
		}
	}

	private void carry(Action copy, Action end) {
		boolean ended = false;
		try {
			copy.run();
			end.run();
			closeSoon();
			ended = true;
		}
		catch (IOException ex) {
			this.links.failures().reportEnd(this.peer, ex);
		}
		finally {
			if (this.directions.decrementAndGet() == 0 || !ended) {
				close();
			}
		}
	}

	private static void copy(InputStream in, int size, Sink out) throws IOException {
		byte[] buffer = new byte[size];
		for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
			out.write(buffer, count);
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.links.forget(this);
		ScheduledFuture<?> pending = this.end;
		if (pending != null) {
			pending.cancel(false);
		}
		this.feed.close();
		this.local.close();
		try {
			this.remote.close();
		}
		catch (IOException ex) {
			logger.debug("The connection with {} can't be closed", this.peer, ex);
		}
	}

	/**
	 * Takes the first bytes of a buffer.
	 */
	@FunctionalInterface
	private interface Sink {

		void write(byte[] bytes, int length) throws IOException;

	}

	/**
	 * A step that can fail with an {@link IOException}.
	 */
	@FunctionalInterface
	private interface Action {

		void run() throws IOException;

	}

}
