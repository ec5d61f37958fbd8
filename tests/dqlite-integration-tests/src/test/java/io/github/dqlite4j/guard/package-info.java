/**
 * Tests for requests that are dangerous for a node.
 */
@NullMarked
package io.github.dqlite4j.guard;

import org.jspecify.annotations.NullMarked;
