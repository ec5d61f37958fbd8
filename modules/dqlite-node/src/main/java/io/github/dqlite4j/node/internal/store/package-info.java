/**
 * Opens and closes the store of a node's archive, in the process that owns it.
 * {@link NodeStore} is the entry.
 */
@NullMarked
package io.github.dqlite4j.node.internal.store;

import org.jspecify.annotations.NullMarked;
