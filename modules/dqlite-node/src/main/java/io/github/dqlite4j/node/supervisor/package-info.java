/**
 * The main class of a node in a separate process, {@link ChildMain}. Its work is done in
 * {@code internal.supervisor}.
 */
@NullMarked
package io.github.dqlite4j.node.supervisor;

import org.jspecify.annotations.NullMarked;
