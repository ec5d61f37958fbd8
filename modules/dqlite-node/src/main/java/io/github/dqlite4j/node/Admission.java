package io.github.dqlite4j.node;

import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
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
	 */
	static Admission of(NodeOptions settings, @Nullable TlsOptions tls) throws NodeStartException {
		return new Admission(tls);
	}

	Transport newTransport() throws NodeStartException {
		return (this.tls != null) ? new TlsTransport(this.tls) : new PlainTransport();
	}

}
