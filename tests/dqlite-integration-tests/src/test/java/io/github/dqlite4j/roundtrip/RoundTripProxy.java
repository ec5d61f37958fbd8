package io.github.dqlite4j.roundtrip;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Relay;

/**
 * A proxy that counts round trips with a {@link CausalClock}.
 */
final class RoundTripProxy implements AutoCloseable {

	/**
	 * The request that has no response.
	 */
	private static final int CLOCK = 114;

	private final CausalClock clock = new CausalClock();

	private final Relay<CountingLink> relay;

	/**
	 * Start a proxy on a free port.
	 * @param target where the node listens
	 */
	RoundTripProxy(NodeAddress target) throws IOException {
		this.relay = Relay.to(target.toString(), CountingLink::new);
	}

	/**
	 * Return the URL of a database behind the proxy.
	 */
	String url(String database) {
		return "jdbc:dqlite://" + this.relay.address() + "/" + database;
	}

	/**
	 * Return the number of round trips of an action.
	 */
	long roundTrips(Action action) throws Exception {
		this.clock.release();
		this.clock.awaitQuiet();
		this.clock.reset();
		action.run();
		return this.clock.now();
	}

	void delayNextResponse() {
		this.clock.delayNextResponse();
	}

	/**
	 * Return the maximum number of concurrent requests since the last count started.
	 */
	int mostUnderWay() {
		return this.clock.mostUnderWay();
	}

	/**
	 * Return the number of requests of a type since the last count started.
	 */
	int requests(int type) {
		return Collections.frequency(this.clock.requestTypes(), type);
	}

	/**
	 * Close all connections.
	 */
	void cut() {
		this.relay.cut((link) -> true);
	}

	@Override
	public void close() throws IOException {
		this.clock.release();
		this.relay.close();
	}

	/**
	 * An action whose round trips are counted.
	 */
	@FunctionalInterface
	interface Action {

		void run() throws Exception;

	}

	/**
	 * One connection through the proxy.
	 */
	private final class CountingLink implements Relay.Link {

		private final Queue<CausalClock.Stamp> unanswered = new ConcurrentLinkedQueue<>();

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			Frames frames = new Frames(client);
			node.write(frames.handshake());
			List<byte[]> sentTogether = new ArrayList<>();
			for (byte[] frame = frames.next(); frame != null; frame = frames.next()) {
				sentTogether.add(frame);
				if (!frames.hasMore()) {
					forwardRequests(sentTogether, node);
					sentTogether.clear();
				}
			}
		}

		private void forwardRequests(List<byte[]> frames, OutputStream node) throws IOException {
			List<Integer> types = frames.stream().map(Frames::type).filter((type) -> type != CLOCK).toList();
			this.unanswered.addAll(RoundTripProxy.this.clock.requests(types));
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			for (byte[] frame : frames) {
				bytes.write(frame);
			}
			bytes.writeTo(node);
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			Frames frames = new Frames(node);
			for (byte[] frame = frames.next(); frame != null; frame = frames.next()) {
				boolean complete = !Frames.isContinued(frame);
				CausalClock.Stamp stamp = complete ? this.unanswered.poll() : this.unanswered.peek();
				if (stamp == null) {
					return;
				}
				RoundTripProxy.this.clock.answer(stamp, complete);
				client.write(frame);
			}
		}

		/**
		 * The remaining requests will not be answered.
		 */
		@Override
		public void closed() {
			while (this.unanswered.poll() != null) {
				RoundTripProxy.this.clock.unanswered();
			}
		}

	}

}
