package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import java.util.TreeMap;

import io.github.dqlite4j.client.leader.NoLeaderException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Analyzes the failure to find a leader and lists the response of each node.
 */
class NoLeaderFailureAnalyzer extends AbstractFailureAnalyzer<NoLeaderException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, NoLeaderException cause) {
		StringBuilder description = new StringBuilder("No leader of the dqlite cluster was found. Its nodes:");
		description.append(String.format("%n"));
		new TreeMap<>(cause.reasons())
			.forEach((node, reason) -> description.append(String.format("%n    %s: %s", node, reason)));
		return new FailureAnalysis(description.toString(), """
				A cluster is available while more than half of its voters are running and can reach \
				each other. Check that:

				    - the nodes are running
				    - their addresses in spring.datasource.url, spring.datasource.dqlite.nodes or \
				spring.datasource.dqlite.node.join are correct
				    - no firewall blocks the connections from this machine

				If the nodes need more time to start, increase spring.datasource.dqlite.leader-timeout, or \
				spring.datasource.dqlite.node.quorum-timeout if this application has an embedded node.""", cause);
	}

}
