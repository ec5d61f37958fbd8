/**
 * The native library: finding and loading it, and running its nodes. Knows nothing about
 * clusters and connections.
 */
@NullMarked
package io.github.dqlite4j.node.engine;

import org.jspecify.annotations.NullMarked;
