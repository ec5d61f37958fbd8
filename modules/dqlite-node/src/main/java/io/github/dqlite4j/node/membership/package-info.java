/**
 * The node as a member of a cluster: founding, joining, roles, leadership and leaving.
 * Uses {@code node.transport} to reach other nodes.
 */
@NullMarked
package io.github.dqlite4j.node.membership;

import org.jspecify.annotations.NullMarked;
