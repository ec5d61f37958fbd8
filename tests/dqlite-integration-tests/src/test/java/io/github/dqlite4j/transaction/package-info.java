/**
 * Tests for concurrent and failed transactions.
 */
@NullMarked
package io.github.dqlite4j.transaction;

import org.jspecify.annotations.NullMarked;
