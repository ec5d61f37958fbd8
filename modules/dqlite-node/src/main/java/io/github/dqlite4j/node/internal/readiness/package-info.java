/**
 * Whether a stand-alone node may be reported as ready.
 */
@NullMarked
package io.github.dqlite4j.node.internal.readiness;

import org.jspecify.annotations.NullMarked;
