package io.github.dqlite4j.node.tls;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.tls.TlsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies data between an encrypted connection and the engine, with one thread and one
 * buffer for each direction. When one direction ends, the other can continue for a while.
 * When one fails, both are closed.
 */
final class TlsLink implements Closeable {

	private static final Logger logger = LoggerFactory.getLogger(TlsLink.class);

	private static final int BUFFER_SIZE = 16 * 1024;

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
		carry(() -> copy(this.remote.input(), this.feed::write), this.feed::end);
	}

	/**
	 * Copy data from the engine to the network until the connection ends.
	 */
	void encrypt() {
		carry(() -> {
			OutputStream out = this.remote.tls().getOutputStream();
			copy(this.local.input(), (bytes, length) -> out.write(bytes, 0, length));
		}, this.remote.tls()::shutdownOutput);
	}

	private void carry(Action copy, Action end) {
		boolean ended = false;
		try {
			copy.run();
			end.run();
			ended = true;
		}
		catch (IOException ex) {
			if (TlsException.explain(ex) instanceof TlsException refusal) {
				// with TLS 1.3, a server rejects a certificate only after the handshake
				this.links.failures().report(this.peer, refusal);
			}
			else {
				logger.debug("The connection with {} has ended: {}", this.peer, ex.getMessage());
			}
		}
		finally {
			if (this.directions.decrementAndGet() == 0 || !ended) {
				close();
			}
			else {
				this.end = this.links.closeAfter(this, HALF_LIFE);
			}
		}
	}

	private static void copy(InputStream in, Sink out) throws IOException {
		byte[] buffer = new byte[BUFFER_SIZE];
		for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
			out.write(buffer, count);
		}
	}

	@Override
	public void close() {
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
