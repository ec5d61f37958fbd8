/**
 * What a node knows of the identity of its cluster, and how a founder says that it is
 * restoring. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.cluster;

import org.jspecify.annotations.NullMarked;
