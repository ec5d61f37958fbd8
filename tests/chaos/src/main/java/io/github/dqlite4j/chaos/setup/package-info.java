/**
 * The configuration that nodes and clients of a run share.
 */
@NullMarked
package io.github.dqlite4j.chaos.setup;

import org.jspecify.annotations.NullMarked;
