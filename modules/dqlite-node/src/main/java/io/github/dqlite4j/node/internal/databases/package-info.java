/**
 * Applies the entries of the log to databases, without the engine. {@link EntryTarget} is
 * the entry. Its subclasses keep the result as SQLite files, as an {@link Increment}, or
 * with lost pages.
 */
@NullMarked
package io.github.dqlite4j.node.internal.databases;

import org.jspecify.annotations.NullMarked;
