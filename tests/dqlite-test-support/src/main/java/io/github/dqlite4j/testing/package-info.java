/**
 * Test support for all modules: nodes, clusters, processes, proxies, free ports,
 * certificates, temporary directories, and waiting with a deadline. Does not depend on
 * any other module: it reaches the driver and the node by the names of their classes.
 */
@NullMarked
package io.github.dqlite4j.testing;

import org.jspecify.annotations.NullMarked;
