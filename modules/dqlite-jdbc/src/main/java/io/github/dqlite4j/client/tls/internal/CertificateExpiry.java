package io.github.dqlite4j.client.tls.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

import io.github.dqlite4j.client.tls.ClusterSecret;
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
		if (tls == null) {
			return Optional.empty();
		}
		if (tls.sslContext() instanceof ClusterSecret.OfNode node) {
			return first(node.certificates());
		}
		try {
			return tls.certificates()
				.stream()
				.map((each) -> new CertificateExpiry(each.getSubjectX500Principal().getName(),
						each.getNotAfter().toInstant()))
				.min(Comparator.comparing(CertificateExpiry::end));
		}
		catch (TlsException ex) {
			return Optional.empty();
		}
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
	 * Return the time that is left, which is negative after the end.
	 */
	public Duration left() {
		return Duration.between(Instant.now(), this.end);
	}

}
