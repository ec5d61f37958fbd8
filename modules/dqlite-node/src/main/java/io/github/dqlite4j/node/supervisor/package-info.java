/**
 * Runs a node in a separate process, which the application starts, monitors and restarts.
 * A crash of the engine does not end the application. Uses only the public API of a node.
 */
@NullMarked
package io.github.dqlite4j.node.supervisor;

import org.jspecify.annotations.NullMarked;
