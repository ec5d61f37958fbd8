/**
 * Tests for the number of round trips between the driver and a node.
 */
@NullMarked
package io.github.dqlite4j.roundtrip;

import org.jspecify.annotations.NullMarked;
