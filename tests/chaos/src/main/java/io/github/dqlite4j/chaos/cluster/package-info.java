/**
 * The nodes, each in a separate process.
 */
@NullMarked
package io.github.dqlite4j.chaos.cluster;

import org.jspecify.annotations.NullMarked;
