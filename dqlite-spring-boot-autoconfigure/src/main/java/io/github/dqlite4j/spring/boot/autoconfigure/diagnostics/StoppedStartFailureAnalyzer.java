package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import io.github.dqlite4j.spring.internal.node.QuorumWait;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Replaces the stack trace of a start that SIGTERM has ended while it waited for the
 * cluster.
 */
class StoppedStartFailureAnalyzer extends AbstractFailureAnalyzer<QuorumWait.StoppedException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, QuorumWait.StoppedException cause) {
		return new FailureAnalysis(cause.getMessage(),
				"No statement has run. Start it again, and the other members too."
						+ " If a startup probe or a timeout of the service manager has stopped it, allow more time.",
				cause);
	}

}
