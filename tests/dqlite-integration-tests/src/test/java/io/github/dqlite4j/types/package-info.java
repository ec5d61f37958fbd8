/**
 * Tests for the types of values.
 */
@NullMarked
package io.github.dqlite4j.types;

import org.jspecify.annotations.NullMarked;
