package io.github.dqlite4j.node.internal.supervisor;

import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;

import io.github.dqlite4j.client.tls.KeyMaterial;
import io.github.dqlite4j.client.tls.Pem;
import io.github.dqlite4j.client.tls.TlsException;

/**
 * Encodes the certificates and private key of a node for its process. They are sent to
 * its standard input, a pipe that no other process can read. A command line or a file
 * could be read by others.
 */
final class KeyMaterialText {

	private static final String AUTHORITIES = "authorities:";

	private KeyMaterialText() {
	}

	static String encode(KeyMaterial material) throws TlsException {
		PrivateKey key = material.key();
		if (key == null || key.getEncoded() == null) {
			throw new TlsException("the private key can't be exported from its device, and so can't be sent"
					+ " to the process of the node", null);
		}
		return Pem.block("PRIVATE KEY", key.getEncoded()) + encode(material.chain()) + AUTHORITIES
				+ encode(material.authorities());
	}

	private static String encode(List<X509Certificate> certificates) throws TlsException {
		StringBuilder text = new StringBuilder();
		try {
			for (X509Certificate certificate : certificates) {
				text.append(Pem.block("CERTIFICATE", certificate.getEncoded()));
			}
		}
		catch (CertificateEncodingException ex) {
			throw new TlsException("a certificate can't be sent to the process of the node: " + ex.getMessage(), ex);
		}
		return text.toString();
	}

	static KeyMaterial decode(String text) throws TlsException {
		int authorities = text.indexOf(AUTHORITIES);
		Pem own = new Pem("the certificate of the node", text.substring(0, authorities));
		List<X509Certificate> chain = own.certificates();
		return new KeyMaterial(own.privateKey(chain.get(0).getPublicKey().getAlgorithm(), null), chain,
				new Pem("the trusted authorities", text.substring(authorities)).certificates());
	}

}
