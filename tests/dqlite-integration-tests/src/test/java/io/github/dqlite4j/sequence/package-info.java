/**
 * Tests for sequences.
 */
@NullMarked
package io.github.dqlite4j.sequence;

import org.jspecify.annotations.NullMarked;
