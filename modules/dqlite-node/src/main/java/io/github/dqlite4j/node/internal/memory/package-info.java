/**
 * The memory budget of a node, from which the defaults of its limits follow.
 */
@NullMarked
package io.github.dqlite4j.node.internal.memory;

import org.jspecify.annotations.NullMarked;
