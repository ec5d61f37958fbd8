/**
 * Tests for the development node.
 */
@NullMarked
package io.github.dqlite4j.development;

import org.jspecify.annotations.NullMarked;
