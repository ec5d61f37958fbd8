/**
 * Rebuilds the indexes that another version of SQLite has computed differently.
 * {@link IndexUpgrade} is the entry. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.indexes;

import org.jspecify.annotations.NullMarked;
