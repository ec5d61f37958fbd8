/**
 * Tests for the edits of the engine.
 */
@NullMarked
package io.github.dqlite4j.engine;

import org.jspecify.annotations.NullMarked;
