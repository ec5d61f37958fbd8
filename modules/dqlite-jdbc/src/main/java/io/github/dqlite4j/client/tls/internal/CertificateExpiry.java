package io.github.dqlite4j.client.tls.internal;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import org.jspecify.annotations.Nullable;

/**
 * When a certificate expires.
 *
 * @param subject its subject
 * @param end its last instant
 */
public record CertificateExpiry(String subject, Instant end) {

	private static final Duration NOTICE = Duration.ofDays(30);

	/**
	 * Find the first to expire of the certificates that are presented or trusted.
	 * @return empty if there are none, or if their files can't be read, which the next
	 * connection reports
	 */
	public static Optional<CertificateExpiry> first(@Nullable TlsOptions tls) {
		try {
			return read(tls);
		}
		catch (TlsException ex) {
			return Optional.empty();
		}
	}

	/**
	 * Find the {@link #first}, or tell why the files can't be read.
	 */
	public static Optional<CertificateExpiry> read(@Nullable TlsOptions tls) throws TlsException {
		if (tls == null) {
			return Optional.empty();
		}
		if (tls.sslContext() instanceof TlsContext.OfNode node) {
			return read(node.certificates());
		}
		return tls.certificates()
			.stream()
			.map((each) -> new CertificateExpiry(each.getSubjectX500Principal().getName(),
					each.getNotAfter().toInstant()))
			.min(Comparator.comparing(CertificateExpiry::end));
	}

	/**
	 * Return a warning if a certificate has 30 days or less.
	 */
	public static Optional<String> warning(@Nullable TlsOptions tls) {
		return first(tls).filter((first) -> first.left().compareTo(NOTICE) <= 0)
			.map((first) -> "The certificate of " + first.subject + " is valid only until " + first.end
					+ ". After that, new dqlite connections that need it fail. Renew it, or change to a secret.");
	}

	/**
	 * Refuse a session whose certificates have expired since they were checked. The JDK
	 * resumes a session for a day, and asks no trust manager then. The session is
	 * forgotten, so that the trust manager decides on the next connection.
	 * @param session a session after its handshake
	 * @throws TlsException with a message that continues a sentence about the other side
	 */
	public static void requireValid(SSLSession session) throws TlsException {
		Certificate[] own = session.getLocalCertificates();
		requireValid(session, (own != null) ? own : new Certificate[0], "can't accept the own certificate of ");
		try {
			requireValid(session, session.getPeerCertificates(), "has presented the certificate of ");
		}
		catch (SSLPeerUnverifiedException ex) {
			// it has no certificate that could expire
		}
	}

	private static void requireValid(SSLSession session, Certificate[] chain, String finding) throws TlsException {
		for (Certificate each : chain) {
			if (each instanceof X509Certificate certificate) {
				long end = certificate.getNotAfter().getTime();
				if (session.getCreationTime() <= end && end < System.currentTimeMillis()) {
					session.invalidate();
					throw new TlsException(finding + certificate.getSubjectX500Principal().getName()
							+ ", which has expired at " + Instant.ofEpochMilli(end) + ": renew it", null);
				}
			}
		}
	}

	/**
	 * Return the time that is left, which is negative after the end.
	 */
	public Duration left() {
		return Duration.between(Instant.now(), this.end);
	}

}
