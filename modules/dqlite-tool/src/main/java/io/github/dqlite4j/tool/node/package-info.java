/**
 * Commands to run a node, inspect its data directory and recover from a lost quorum.
 */
@NullMarked
package io.github.dqlite4j.tool.node;

import org.jspecify.annotations.NullMarked;
