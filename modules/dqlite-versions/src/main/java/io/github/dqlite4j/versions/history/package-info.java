/**
 * The operations of a connection on its branch. The packages in {@code versions.internal}
 * carry them out.
 */
@NullMarked
package io.github.dqlite4j.versions.history;

import org.jspecify.annotations.NullMarked;
