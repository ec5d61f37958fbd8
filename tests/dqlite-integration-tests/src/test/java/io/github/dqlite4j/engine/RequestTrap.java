package io.github.dqlite4j.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Message;
import io.github.dqlite4j.testing.Relay;
import org.jspecify.annotations.Nullable;

/**
 * Catches one request on its way to a node. The client hears nothing more on that
 * connection, and the node does not notice when the client closes it.
 */
final class RequestTrap {

	private static final int CONNECT = 11;

	private static final int OUTCOME = 110;

	private static final byte UNKNOWN = 127;

	private final AtomicReference<@Nullable Bait> bait = new AtomicReference<>();

	private volatile boolean hidesReceipts;

	/**
	 * Start work on another thread.
	 */
	static <T> Future<T> start(Callable<T> work) {
		FutureTask<T> task = new FutureTask<>(work);
		new Thread(task).start();
		return task;
	}

	static <T> T await(Future<T> future) throws Exception {
		return future.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
	}

	Relay.Link link() {
		return new Caught();
	}

	/**
	 * Catch the next request that contains a text.
	 */
	Future<Caught> next(String text) {
		Bait next = new Bait(text, new CompletableFuture<>());
		this.bait.set(next);
		return next.caught();
	}

	/**
	 * Make nodes refuse the question for an outcome, as an earlier engine does.
	 */
	void hideReceipts(boolean hides) {
		this.hidesReceipts = hides;
	}

	/**
	 * Run work, and break its connection at a request.
	 * @param delivered whether the node runs the request. If not, it gets the request
	 * when the work has ended
	 * @param meanwhile what happens before the client notices
	 */
	<T> T lose(String text, boolean delivered, Step meanwhile, Callable<T> work) throws Exception {
		Future<Caught> next = next(text);
		Future<T> result = start(work);
		try (Caught caught = await(next)) {
			if (delivered) {
				caught.deliver();
			}
			meanwhile.run();
			caught.cutClient();
			Awaiting.until("the work has ended", result::isDone);
			if (!delivered) {
				caught.deliver();
			}
			return result.get();
		}
	}

	<T> T lose(String text, boolean delivered, Callable<T> work) throws Exception {
		return lose(text, delivered, () -> {
		}, work);
	}

	@FunctionalInterface
	interface Step {

		void run() throws Exception;

	}

	private record Bait(String text, CompletableFuture<Caught> caught) {
	}

	/**
	 * A connection, which a test sees once its request is caught.
	 */
	final class Caught implements Relay.Link, AutoCloseable {

		private final CompletableFuture<Boolean> released = new CompletableFuture<>();

		private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

		private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

		private volatile @Nullable Socket socket;

		private volatile boolean isCaught;

		/**
		 * Pass the request on, and wait until the node has answered or is gone.
		 */
		void deliver() throws Exception {
			this.released.complete(true);
			await(this.answered);
		}

		void cutClient() throws IOException {
			Objects.requireNonNull(this.socket).close();
		}

		@Override
		public Socket accept(Socket client) {
			this.socket = client;
			return client;
		}

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			Message.forwardVersion(client, node);
			for (Message request = Message.read(client); request != null; request = Message.read(client)) {
				if (request.type() == OUTCOME && RequestTrap.this.hidesReceipts) {
					request.setType(UNKNOWN);
				}
				if (catches(request)) {
					if (this.released.join()) {
						request.writeTo(node);
					}
					this.ended.join();
					return;
				}
				request.writeTo(node);
				if (request.type() == CONNECT) {
					client.transferTo(node);
				}
			}
		}

		private boolean catches(Message request) {
			Bait current = RequestTrap.this.bait.get();
			if (current == null
					|| !StandardCharsets.ISO_8859_1.decode(request.body()).toString().contains(current.text())
					|| !RequestTrap.this.bait.compareAndSet(current, null)) {
				return false;
			}
			this.isCaught = true;
			return current.caught().complete(this);
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			byte[] bytes = new byte[16 * 1024];
			try {
				for (int count = node.read(bytes); count >= 0; count = node.read(bytes)) {
					if (!this.isCaught) {
						client.write(bytes, 0, count);
					}
					else if (this.released.isDone()) {
						this.answered.complete(true);
					}
				}
			}
			finally {
				this.answered.complete(false);
				if (this.isCaught) {
					// the client must not notice the end of the node yet
					this.ended.join();
				}
			}
		}

		@Override
		public void close() {
			this.released.complete(false);
			this.ended.complete(true);
		}

	}

}
