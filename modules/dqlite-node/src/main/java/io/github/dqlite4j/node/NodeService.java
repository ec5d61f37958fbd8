package io.github.dqlite4j.node;

import java.util.Collection;

import io.github.dqlite4j.node.internal.archive.Archiver;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.indexes.IndexUpgrade;
import io.github.dqlite4j.node.internal.membership.Handover;
import io.github.dqlite4j.node.internal.membership.Membership;
import io.github.dqlite4j.node.internal.membership.NodeAgent;
import io.github.dqlite4j.node.internal.repair.FileWatch;
import io.github.dqlite4j.node.internal.repair.PageMender;
import io.github.dqlite4j.node.internal.statistics.StatisticsKeeper;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * A started node, until it is stopped.
 *
 * @param identity its identity
 * @param engine the node of the engine
 * @param files notices that files of the engine are lost
 * @param pages fetches the pages that it can't read
 * @param transport how others reach it
 * @param agent the node's background tasks
 * @param membership the known members
 * @param handover the handover before it stops
 * @param indexes checks the indexes after an upgrade
 * @param statistics updates the statistics of the query planner
 * @param archiver archives its commits, or {@code null}
 */
record NodeService(NodeIdentity identity, NativeNode engine, FileWatch files, PageMender pages, Transport transport,
		NodeAgent agent, Membership membership, Handover handover, IndexUpgrade indexes, StatisticsKeeper statistics,
		@Nullable Archiver archiver) {

	/**
	 * Look after its files and pages, and return why the node has stopped replicating.
	 * @return a clause that continues "because", or {@code null} if it has not
	 */
	@Nullable String fault() {
		this.files.checkIfChanged();
		this.pages.look();
		return this.engine.fault();
	}

	/**
	 * Stop the node, even if the preceding action fails. Writers are held back until the
	 * engine has stopped.
	 * @param databases the databases whose writers are held back
	 * @param before the action to run while the engine is still running
	 */
	<E extends Exception> void stop(Collection<DatabaseName> databases, BeforeStop<E> before) throws E {
		this.agent.close();
		this.pages.close();
		this.indexes.close();
		this.statistics.close();
		this.handover.holdBackWriters(databases);
		try {
			before.run();
		}
		finally {
			try {
				if (this.archiver != null && this.engine.fault() != null) {
					this.archiver.stopAfterFault(this::stopEngine);
				}
				else if (this.archiver != null) {
					this.archiver.stop(this::stopEngine);
				}
				else {
					stopEngine();
				}
			}
			finally {
				this.handover.releaseWriters();
				if (this.engine.storedIndex() < 0) {
					this.engine.releaseMemory();
				}
			}
		}
	}

	/**
	 * Stop the node for a while. An engine with a fault can't hand over.
	 * @param databases the databases whose writers are held back
	 */
	void suspend(Collection<DatabaseName> databases) {
		stop(databases, () -> {
			if (this.engine.fault() == null) {
				this.handover.run();
			}
		});
	}

	/**
	 * Stop the engine before the transport, so that it can close its connections itself.
	 * It keeps its memory for the archive's last base, and after a fault in case its
	 * files are lost.
	 */
	private void stopEngine() {
		try {
			this.files.check();
			this.engine.keepMemory();
			this.engine.close();
		}
		finally {
			this.transport.close();
		}
	}

	/**
	 * Return whether the engine failed to stop. Its directory must then not be used by
	 * another node.
	 */
	boolean isAbandoned() {
		return this.engine.isAbandoned();
	}

	/**
	 * An action to run before a node stops.
	 *
	 * @param <E> the exception that it may throw
	 */
	@FunctionalInterface
	interface BeforeStop<E extends Exception> {

		void run() throws E;

	}

}
