/**
 * Repeats the writes of small files that a running node can do without for a while.
 */
@NullMarked
package io.github.dqlite4j.node.internal.disk;

import org.jspecify.annotations.NullMarked;
