package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Makes a node look like that of an earlier release. By default, it lacks the requests
 * for its status and its connections. They get a type that no engine knows, so the
 * refusal is the engine's own.
 */
public final class EarlierEngineProxy implements AutoCloseable {

	private static final byte LEADER = 0;

	private static final byte CONNECTIONS = 101;

	private static final byte STATUS = 103;

	private static final byte INTRODUCE = 104;

	private static final byte UNKNOWN = 127;

	private static final byte EMPTY = 8;

	private static final int FUNCTIONS = 2;

	private static final int RESERVATIONS = 4;

	private static final int ROW_LOCKS = 32;

	private static final int FORMS = 128 | 256;

	private final Relay<Relay.Link> relay;

	/**
	 * Start a proxy on a free port.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public EarlierEngineProxy(String node) throws IOException {
		this(node, new RequestEditor(EarlierEngineProxy::hideStatus));
	}

	private EarlierEngineProxy(String node, Relay.Link link) throws IOException {
		this.relay = Relay.to(node, () -> link);
	}

	/**
	 * Start a proxy for a node that has all requests, but lets each wait at most 2 s for
	 * the write lock.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withLimitedLockWaits(String node) throws IOException {
		return new EarlierEngineProxy(node, new RequestEditor((request) -> {
			if (request.type() == INTRODUCE) {
				ByteBuffer body = request.body();
				int last = body.limit() - Message.WORD;
				body.putLong(last, Math.min(body.getLong(last), 2000));
			}
		}));
	}

	/**
	 * Start a proxy for a node that does not tell the identity of its cluster either.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withoutIdentity(String node) throws IOException {
		return new EarlierEngineProxy(node, new RequestEditor((request) -> {
			hideStatus(request);
			if (request.type() == LEADER) {
				request.body().putLong(0, 0);
			}
		}));
	}

	/**
	 * Start a proxy for a node that rejects a client's introduction, so that the driver
	 * takes it for another engine.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withoutIntroduction(String node) throws IOException {
		return new EarlierEngineProxy(node, new RequestEditor((request) -> {
			if (request.type() == INTRODUCE) {
				request.setType(UNKNOWN);
			}
		}));
	}

	/**
	 * Start a proxy for a node that has all requests, but not the functions of translated
	 * statements.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withoutFunctions(String node) throws IOException {
		return new EarlierEngineProxy(node, new FeatureHider(FUNCTIONS | FORMS));
	}

	/**
	 * Start a proxy for a node that has neither the functions in Java, nor ours in a
	 * schema.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withoutForms(String node) throws IOException {
		return new EarlierEngineProxy(node, new FeatureHider(FORMS));
	}

	/**
	 * Start a proxy for a node that has all requests, but no reservations of the write
	 * lock.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withoutReservations(String node) throws IOException {
		return new EarlierEngineProxy(node, new FeatureHider(RESERVATIONS));
	}

	/**
	 * Start a proxy for a node that has all requests, but no row locks.
	 * @param node the {@code host:port} on which the node listens
	 * @throws IOException if there is no free port
	 */
	public static EarlierEngineProxy withoutRowLocks(String node) throws IOException {
		return new EarlierEngineProxy(node, new FeatureHider(ROW_LOCKS));
	}

	private static void hideStatus(Message request) {
		if (request.type() >= CONNECTIONS && request.type() <= STATUS) {
			request.setType(UNKNOWN);
		}
	}

	/**
	 * Return the address of the proxy.
	 * @return {@code host:port}
	 */
	public String address() {
		return this.relay.address();
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	private record RequestEditor(Consumer<Message> edit) implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			Message.forwardVersion(client, node);
			for (Message request = Message.read(client); request != null; request = Message.read(client)) {
				this.edit.accept(request);
				request.writeTo(node);
			}
		}

	}

	/**
	 * Clears the bits of a feature in the node's answer to the introduction.
	 */
	private record FeatureHider(int bits) implements Relay.Link {

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			for (Message response = Message.read(node); response != null; response = Message.read(node)) {
				if (response.type() == EMPTY) {
					ByteBuffer features = response.body();
					features.putLong(0, features.getLong(0) & ~this.bits);
				}
				response.writeTo(client);
			}
		}

	}

}
