package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.tls.NativeSocket;

/**
 * The local socket on which the engine listens if TLS is used. The socket is abstract, so
 * it has no file. Other machines can't reach it, and the engine closes connections from
 * other processes before it reads any data.
 *
 * @param name the name, without the leading NUL
 */
public record LocalAddress(String name) implements EngineAddress {

	private static final int RANDOM_BYTES = 16;

	static LocalAddress random() {
		byte[] random = new byte[RANDOM_BYTES];
		new SecureRandom().nextBytes(random);
		return new LocalAddress("dqlite4j-" + HexFormat.of().formatHex(random));
	}

	@Override
	public NodeStartException refused(Engine engine) {
		return new NodeStartException(Reason.ENGINE_FAILED,
				"The engine " + engine + " cannot listen on the local socket " + this + ", which is required for TLS.",
				"Check the limit of open files of this process (ulimit -n).");
	}

	@Override
	public NodeChannel connect(Duration timeout) throws IOException {
		NativeSocket socket = NativeSocket.connect(this.name);
		socket.setReadTimeout(timeout);
		return new NodeChannel(socket.input(), socket.output(), socket);
	}

	@Override
	public String toString() {
		return "@" + this.name;
	}

}
