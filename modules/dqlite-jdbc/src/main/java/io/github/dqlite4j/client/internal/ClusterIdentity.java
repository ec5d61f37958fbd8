package io.github.dqlite4j.client.internal;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a cluster, which is new at each founding and recovery.
 *
 * @param value a random positive number
 * @param predecessor the value of the cluster that this one was recovered from; 0 if it
 * was founded, or if that cluster had no identity
 */
public record ClusterIdentity(long value, long predecessor) {

	/**
	 * Create a new identity.
	 * @param recovered the cluster that is being recovered, or {@code null}
	 */
	public static ClusterIdentity random(@Nullable ClusterIdentity recovered) {
		return new ClusterIdentity(new SecureRandom().nextLong(1, Long.MAX_VALUE),
				(recovered != null) ? recovered.value : 0);
	}

	/**
	 * Return the cluster of the node that has sent an answer.
	 * @return the identity, or {@code null} if the node has told none
	 */
	public static @Nullable ClusterIdentity of(Response.Leader answer) {
		return (answer.cluster() != 0) ? new ClusterIdentity(answer.cluster(), answer.recoveredFrom()) : null;
	}

	/**
	 * Return whether this cluster was recovered from another one.
	 */
	public boolean succeeds(ClusterIdentity other) {
		return this.predecessor == other.value;
	}

	/**
	 * Return the identity of the cluster that this one was recovered from, as text.
	 */
	public Optional<String> recoveredFrom() {
		return (this.predecessor != 0) ? Optional.of(HexFormat.of().toHexDigits(this.predecessor)) : Optional.empty();
	}

	/**
	 * Return the value as 16 hexadecimal digits.
	 */
	@Override
	public String toString() {
		return HexFormat.of().toHexDigits(this.value);
	}

}
