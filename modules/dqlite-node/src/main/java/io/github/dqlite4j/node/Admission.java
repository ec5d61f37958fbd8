package io.github.dqlite4j.node;

import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.address.Exposure;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.node.internal.transport.TlsTransport;
import io.github.dqlite4j.node.internal.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Decides whom a node lets in, and chooses the transport that enforces it.
 */
final class Admission {

	private final @Nullable TlsOptions tls;

	private Admission(@Nullable TlsOptions tls) {
		this.tls = tls;
	}

	/**
	 * Decide, before any file is touched.
	 * @throws NodeStartException if the network would reach a node that nothing protects
	 */
	static Admission of(NodeOptions settings, @Nullable TlsOptions tls) throws NodeStartException {
		if (tls == null) {
			Exposure.requireLoopback(settings.dataDirectory(), settings.get(NodeKey.ADDRESS),
					settings.get(NodeKey.BIND));
		}
		return new Admission(tls);
	}

	Transport newTransport() throws NodeStartException {
		if (this.tls == null) {
			return new PlainTransport();
		}
		return TlsTransport.isNeededFor(this.tls) ? new TlsTransport(this.tls) : PlainTransport.forEverybody();
	}

}
