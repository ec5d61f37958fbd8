/**
 * The HQL functions, implemented with SQLite's functions.
 */
@NullMarked
package io.github.dqlite4j.hibernate.function;

import org.jspecify.annotations.NullMarked;
