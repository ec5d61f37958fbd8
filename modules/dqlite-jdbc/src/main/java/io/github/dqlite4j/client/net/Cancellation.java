package io.github.dqlite4j.client.net;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a request that may commit, without losing its outcome. Only the output of the
 * connection is closed. The bundled engine then interrupts the request, and answers
 * whether it was applied. Thread-safe.
 */
final class Cancellation {

	/**
	 * How long to wait for that answer. An interrupt takes a fraction of it, but a commit
	 * that has begun goes on.
	 */
	private static final Duration GRACE = Duration.ofSeconds(2);

	private final Socket socket;

	private final @Nullable SSLSocket tls;

	private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);

	private volatile Deadline graceEnd = Deadline.NEVER;

	Cancellation(Socket socket, @Nullable SSLSocket tls) {
		this.socket = socket;
		this.tls = tls;
	}

	/**
	 * Begin exchanges whose outcome matters.
	 * @return whether {@link #leave()} must follow; not if they are part of others
	 */
	boolean enter() {
		return this.state.compareAndSet(State.IDLE, State.WRITE);
	}

	/**
	 * End those exchanges.
	 * @return whether the connection can still be used
	 */
	boolean leave() {
		return this.state.updateAndGet((now) -> (now != State.CANCELLED) ? State.IDLE : now) == State.IDLE;
	}

	/**
	 * Cancel the exchanges. Does not block.
	 * @return whether an answer is awaited; if not, the caller closes the connection
	 */
	boolean cancel() {
		State before = this.state.getAndUpdate((now) -> (now != State.IDLE) ? State.CANCELLED : now);
		if (before == State.WRITE) {
			this.graceEnd = this.graceEnd.earlier(Deadline.within(GRACE));
			closeOutput();
		}
		return before != State.IDLE;
	}

	private void closeOutput() {
		SSLSocket encryption = this.tls;
		if (encryption == null) {
			closeOutput(this.socket);
			return;
		}
		// the closing alert waits for room in the socket
		Thread thread = new Thread(() -> closeOutput(encryption), "dqlite-cancel");
		thread.setDaemon(true);
		thread.start();
	}

	private void closeOutput(Socket used) {
		try {
			used.shutdownOutput();
		}
		catch (IOException ex) {
			this.graceEnd = Deadline.within(Duration.ZERO);
		}
	}

	boolean isCancelled() {
		return this.state.get() == State.CANCELLED;
	}

	boolean isGraceOver() {
		return this.graceEnd.isOver();
	}

	/**
	 * Replace a failure after which a cancelled request would be repeated.
	 */
	Response check(Response response) {
		if (response instanceof Response.Failure failure && isCancelled()) {
			FailureKind kind = FailureKind.of(failure);
			if (kind == FailureKind.BUSY || kind == FailureKind.NOT_LEADER) {
				return new Response.Failure(FailureKind.CANCELLED_CODE, failure.message());
			}
		}
		return response;
	}

	private enum State {

		IDLE, WRITE, CANCELLED

	}

}
