/**
 * Commands that show the state of a running node and of its connections.
 */
@NullMarked
package io.github.dqlite4j.tool.cluster.internal;

import org.jspecify.annotations.NullMarked;
