package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;

import javax.net.ssl.SSLContext;

import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import org.jspecify.annotations.Nullable;

/**
 * Admits the clients of a node that has a secret. A client's first bytes decide which
 * entry of the list it must satisfy.
 */
final class SecretGate {

	private final TlsContext.OfNode node;

	private final @Nullable ServerTls certificates;

	SecretGate(TlsContext.OfNode node) {
		this.node = node;
		TlsOptions options = node.certificates();
		this.certificates = (options != null) ? new ServerTls(options) : null;
	}

	void prepare() throws TlsException {
		if (this.certificates != null) {
			this.certificates.prepare();
		}
	}

	Secured accept(ClientHello hello, boolean direct) throws IOException {
		if (hello.isPlainText() && this.node.secret().acceptsPlainText()) {
			return hello.goOnInPlainText();
		}
		SSLContext named = this.node.namedIn(hello.bytes());
		if (named != null) {
			return hello.answer(named, this.node, direct);
		}
		if (this.certificates != null) {
			return this.certificates.answer(hello, direct);
		}
		try {
			// the handshake tells the client why it is refused
			return hello.answer(this.node.get(), this.node, false);
		}
		catch (IOException ex) {
			throw new TlsException(hello.isTls() ? "has another secret, or none: give it the secret of this cluster"
					: "does not use TLS: give it the secret of this cluster. If the other nodes still run without a"
							+ " secret, put 'plain,' in front of this node's",
					ex);
		}
	}

}
