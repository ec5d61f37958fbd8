package io.github.dqlite4j.client.tls;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a connection can't be secured because of a certificate, file or setting. A
 * retry does not help. Nothing was executed.
 */
public class TlsException extends IOException {

	private static final long serialVersionUID = 1L;

	private static final String REQUIREMENTS = " (a certificate must be valid, name the host used to connect, allow "
			+ "TLS servers and clients, and come from an authority that the other side trusts)";

	private static final Pattern CERTIFICATE_ALERT = Pattern
		.compile("fatal alert: (\\w*certificate\\w*|unknown_ca|access_denied|decrypt_error)");

	/**
	 * Create the exception.
	 * @param message the certificate or setting, the problem and the remedy
	 * @param cause the cause, or {@code null}
	 */
	public TlsException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

	/**
	 * Explain a failure of a handshake or connection. The message continues a sentence
	 * about the other side.
	 * @param failure the failure
	 * @return a {@link TlsException} if a certificate or setting must be changed, or else
	 * a failure that may be temporary
	 */
	public static IOException explain(IOException failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof CertificateException) {
				if (cause instanceof SecretTrust.WrongKeyException) {
					return new TlsException(reason(cause), failure);
				}
				return new TlsException("its certificate was rejected: " + reason(cause) + REQUIREMENTS, failure);
			}
		}
		String message = String.valueOf(failure.getMessage());
		Matcher alert = CERTIFICATE_ALERT.matcher(message);
		if (alert.find()) {
			return new TlsException("requires a certificate that it accepts (" + alert.group(1)
					+ "): set sslCert and sslKey, or renew the certificate" + REQUIREMENTS, failure);
		}
		if (message.contains("fatal alert: handshake_failure")) {
			// TLS 1.2 has no other alert for a missing certificate
			return new TlsException("requires a certificate that it accepts, or other ciphers (handshake_failure): set"
					+ " sslCert and sslKey, or allow the same ciphers on both sides", failure);
		}
		if (message.contains("Empty client certificate chain")) {
			return new TlsException("sent no certificate: set its sslCert and sslKey", failure);
		}
		if (message.contains("terminated the handshake")) {
			return new IOException("closed the connection during the TLS handshake: check that it uses TLS", failure);
		}
		return message.contains("unrecognized SSL message")
				? new TlsException("does not use TLS: check the port and the ssl options of both sides", failure)
				: failure;
	}

	private static String reason(Throwable refusal) {
		Throwable root = refusal;
		while (root.getCause() != null) {
			root = root.getCause();
		}
		return String.valueOf(root.getMessage());
	}

}
