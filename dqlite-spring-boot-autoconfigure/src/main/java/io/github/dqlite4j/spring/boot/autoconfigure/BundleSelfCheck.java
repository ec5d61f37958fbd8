package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.IOException;

import io.github.dqlite4j.client.tls.KeyMaterial;
import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.internal.tls.NodeTls;

/**
 * Checks that other nodes and clients will accept a renewed certificate, as the node does
 * when it starts. A separate class, because an application that only connects to a
 * cluster may not have dqlite-node on its class path.
 *
 * @param material the certificate, its key, and the trusted authorities
 */
record BundleSelfCheck(KeyMaterial material) {

	/**
	 * Make a test handshake with the certificate.
	 * @param host the host name of the node's address
	 * @throws IOException if they would reject the certificate; the message says why
	 */
	void run(String host) throws IOException {
		try (NodeTls candidate = new NodeTls(TlsOptions.of(new RenewableSslContext(this.material)))) {
			candidate.check(host);
		}
	}

}
