/**
 * The types of a table's columns, and the conversion of parameters and literals to what
 * those columns store. It writes no SQL.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.columns;

import org.jspecify.annotations.NullMarked;
