package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * A bean that may refuse the first start of an embedded node, before the node writes a
 * file or answers another node.
 */
@FunctionalInterface
public interface NewNodeCheck {

	/**
	 * Throw an exception if the node must not start.
	 * @param dataDirectory its directory, which has no data
	 * @param database the database of the application
	 * @param findsCluster tells whether a cluster is there to be joined; may take seconds
	 */
	void beforeNewNode(Path dataDirectory, String database, BooleanSupplier findsCluster);

}
