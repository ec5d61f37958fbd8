/**
 * Tests for the driver when the leader fails or changes.
 */
@NullMarked
package io.github.dqlite4j.failover;

import org.jspecify.annotations.NullMarked;
