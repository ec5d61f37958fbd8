package io.github.dqlite4j.jdbc.internal.dispatch;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import org.jspecify.annotations.Nullable;

/**
 * What the connections to one URL share above their {@link Cluster}. It lasts as long as
 * that does.
 */
final class SharedState {

	private static final Map<Cluster, SharedState> ofClusters = Collections.synchronizedMap(new WeakHashMap<>());

	private final Set<String> announcedSchemas = ConcurrentHashMap.newKeySet();

	private final Set<Schemas.Member> mappedTables = ConcurrentHashMap.newKeySet();

	private volatile KnownTables.@Nullable Shared tables;

	private SharedState() {
	}

	static SharedState of(Cluster cluster) {
		return ofClusters.computeIfAbsent(cluster, (key) -> new SharedState());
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

}
