package io.github.dqlite4j.jdbc.internal.running;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.jdbc.execution.Transaction;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.session.Writers;
import org.jspecify.annotations.Nullable;

/**
 * What the connections to one URL share above their {@link Cluster}. It lasts as long as
 * that does.
 */
final class SharedState {

	private static final Map<Cluster, SharedState> ofClusters = Collections.synchronizedMap(new WeakHashMap<>());

	private final Writers<Transaction> writers = new Writers<>();

	private final Set<String> announcedSchemas = ConcurrentHashMap.newKeySet();

	private final Set<Schemas.Member> mappedTables = ConcurrentHashMap.newKeySet();

	private final ReentrantLock countersLock = new ReentrantLock();

	private volatile KnownTables.@Nullable Shared tables;

	private @Nullable SequenceCounters counters;

	private int usersOfCounters;

	private SharedState() {
	}

	static SharedState of(Cluster cluster) {
		return ofClusters.computeIfAbsent(cluster, (key) -> new SharedState());
	}

	Writers<Transaction> writers() {
		return this.writers;
	}

	/**
	 * Return the names that were given to {@code setSchema}. Flyway sets one on its
	 * connection, and the queries of the application use it on all.
	 */
	Set<String> announcedSchemas() {
		return this.announcedSchemas;
	}

	Set<Schemas.Member> mappedTables() {
		return this.mappedTables;
	}

	/**
	 * Return the tables that connections have passed on.
	 */
	KnownTables.@Nullable Shared tables() {
		return this.tables;
	}

	void setTables(KnownTables.@Nullable Shared tables) {
		this.tables = tables;
	}

	/**
	 * Return the counters in this database, which is the companion of another one and of
	 * all its branches.
	 * @param cluster the cluster of this state, which is only kept while the counters are
	 * in use
	 */
	SequenceCounters useCounters(Cluster cluster) {
		this.countersLock.lock();
		try {
			SequenceCounters current = (this.counters != null) ? this.counters : new SequenceCounters(cluster, this);
			this.counters = current;
			this.usersOfCounters++;
			return current;
		}
		finally {
			this.countersLock.unlock();
		}
	}

	/**
	 * End one use of the counters.
	 * @return whether it was the last one
	 */
	boolean releaseCounters() {
		this.countersLock.lock();
		try {
			if (--this.usersOfCounters == 0) {
				this.counters = null;
			}
			return this.counters == null;
		}
		finally {
			this.countersLock.unlock();
		}
	}

}
