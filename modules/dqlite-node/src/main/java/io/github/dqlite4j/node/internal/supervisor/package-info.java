/**
 * Runs a node in a separate process, which the application starts, monitors and restarts.
 * A crash of the engine does not end the application. {@link SupervisedNode} is the entry
 * in the application, and {@link ChildNode} in that process. Both control the node only
 * through its API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.supervisor;

import org.jspecify.annotations.NullMarked;
