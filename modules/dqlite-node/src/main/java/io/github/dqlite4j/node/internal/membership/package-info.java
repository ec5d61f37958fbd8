/**
 * The node as a member of a cluster: founding, joining, roles, leadership and leaving.
 * {@link ClusterJoin} is the entry for a start, {@link NodeAgent} while it runs, and
 * {@link Handover} for a stop.
 */
@NullMarked
package io.github.dqlite4j.node.internal.membership;

import org.jspecify.annotations.NullMarked;
