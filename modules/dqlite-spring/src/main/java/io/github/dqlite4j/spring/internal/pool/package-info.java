/**
 * Adapters for the connection pools that Boot supports.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.pool;

import org.jspecify.annotations.NullMarked;
