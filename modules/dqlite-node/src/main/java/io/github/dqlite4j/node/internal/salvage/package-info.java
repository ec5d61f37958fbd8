/**
 * Saves the rows of a database that has lost pages. {@code DatabaseSalvage} writes them
 * into a new database, and {@code Completion} has the engine rebuild its indexes. Not
 * API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.salvage;

import org.jspecify.annotations.NullMarked;
