/**
 * Connections to single nodes: sockets, deadlines and failures. {@code client.leader}
 * finds the leader.
 */
@NullMarked
package io.github.dqlite4j.client.net;

import org.jspecify.annotations.NullMarked;
