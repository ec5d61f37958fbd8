/**
 * The memory of a node. {@link MemoryBudget} is the entry, from which the defaults of its
 * limits follow. {@link NodeMemory} says when the data is too large.
 */
@NullMarked
package io.github.dqlite4j.node.internal.memory;

import org.jspecify.annotations.NullMarked;
