/**
 * A small JPA application, which runs unchanged on dqlite and on PostgreSQL.
 */
@NullMarked
package io.github.dqlite4j.benchmarks.stack;

import org.jspecify.annotations.NullMarked;
