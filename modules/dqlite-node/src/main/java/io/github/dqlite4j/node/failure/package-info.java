/**
 * The exception for a failed start, {@link NodeStartException}. All other packages of the
 * node may use this one.
 */
@NullMarked
package io.github.dqlite4j.node.failure;

import org.jspecify.annotations.NullMarked;
