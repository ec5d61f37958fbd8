/**
 * Finds the leader of a cluster.
 */
@NullMarked
package io.github.dqlite4j.client.leader;

import org.jspecify.annotations.NullMarked;
