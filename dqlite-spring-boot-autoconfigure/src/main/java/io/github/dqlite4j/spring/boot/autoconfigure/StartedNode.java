package io.github.dqlite4j.spring.boot.autoconfigure;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.node.internal.store.NodeStore;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.node.internal.supervisor.SupervisedState;
import io.github.dqlite4j.spring.internal.node.NodeStatus;
import org.jspecify.annotations.Nullable;

/**
 * An embedded node and its status.
 *
 * @param node the node, in this process or in a separate one
 * @param status the status
 * @param archive the store of its archive
 */
record StartedNode(RunningNode node, NodeStatus status, NodeStore archive) {

	StartedNode(RunningNode node, NodeStatus status) {
		this(node, status, new NodeStore(null, false));
	}

	void stop() {
		// Spring interrupts a start on SIGTERM, which must not cut the stop short
		boolean interrupted = Thread.interrupted();
		try (this.archive) {
			this.node.close();
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	static StartedNode of(DqliteNode node) {
		return new StartedNode(node, () -> describe(node.problem()));
	}

	static StartedNode of(SupervisedNode node) {
		return new StartedNode(node, () -> describe(node.state()));
	}

	private static String describe(@Nullable String problem) {
		return (problem != null) ? problem : "in this process";
	}

	private static String describe(SupervisedState state) {
		String last = (state.problem() != null) ? ". Last problem: " + state.problem() : "";
		return (state.running() ? "in process " + state.pid() : "down, restarting") + "; restarts: " + state.restarts()
				+ last;
	}

}
