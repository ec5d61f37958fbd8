package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.testing.Awaiting;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the databases of nodes, page by page.
 */
public final class Replicas {

	private static final Logger logger = LoggerFactory.getLogger(Replicas.class);

	/** More than a round creates, also with those whose creation has failed. */
	private static final int BRANCHES = 16;

	private final List<String> addresses;

	private final @Nullable ClientTls tls;

	/**
	 * Create a comparison.
	 * @param addresses the addresses of the nodes
	 * @param tls the TLS of the cluster, if any
	 */
	public Replicas(List<String> addresses, @Nullable ClientTls tls) {
		this.tls = tls;
		this.addresses = addresses;
	}

	/**
	 * Wait until all nodes have the same pages in a database that is not being written,
	 * and in those that hold its sequences, versions and branches.
	 * @param database the name of the database, which must have a table
	 * @param patience how long a node may be behind
	 * @throws ViolationException if they stay different
	 * @throws IOException if a node does not answer
	 */
	public void awaitEqual(String database, Duration patience) throws IOException {
		awaitEqual(database, false, patience);
		awaitEqual(".sequences-" + database, true, patience);
		if (awaitEqual(".versions-" + database, true, patience)) {
			for (int number = 1; number <= BRANCHES; number++) {
				awaitEqual(".branch-" + number + "-" + database, true, patience);
			}
		}
	}

	/**
	 * Return whether the database has content.
	 */
	private boolean awaitEqual(String database, boolean mayBeEmpty, Duration patience) throws IOException {
		Set<String> different = new HashSet<>();
		boolean equal = Awaiting.holdsWithin(patience, () -> {
			different.clear();
			different.addAll(fingerprints(database).values());
			return different.size() == 1 && (mayBeEmpty || !different.contains(NodeProbe.EMPTY));
		});
		if (!equal) {
			throw new ViolationException(Anomaly.DIVERGED,
					"the members do not agree on the database " + database + ": " + fingerprints(database));
		}
		if (!different.contains(NodeProbe.EMPTY)) {
			logger.info("{} has {}", database, different);
		}
		return !different.contains(NodeProbe.EMPTY);
	}

	private Map<String, String> fingerprints(String database) throws IOException {
		Map<String, String> fingerprints = new LinkedHashMap<>();
		for (String address : this.addresses) {
			try (NodeProbe probe = new NodeProbe(address, this.tls)) {
				fingerprints.put(address, probe.fingerprint(database));
			}
		}
		return fingerprints;
	}

}
