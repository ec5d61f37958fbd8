package io.github.dqlite4j.spring.boot.autoconfigure;

/**
 * The engine of an embedded node.
 */
public enum NodeEngine {

	/**
	 * The dqlite engine, which requires Linux.
	 */
	DQLITE,

	/**
	 * A replacement that runs on every platform: one node without replication, not for
	 * production. Requires the module {@code dqlite-development-node}.
	 */
	DEVELOPMENT

}
