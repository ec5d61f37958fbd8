/**
 * Whether a stand-alone node may be reported as ready. {@link Readiness} is the entry.
 */
@NullMarked
package io.github.dqlite4j.node.internal.readiness;

import org.jspecify.annotations.NullMarked;
