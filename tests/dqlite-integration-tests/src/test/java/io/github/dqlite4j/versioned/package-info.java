/**
 * Tests for versions when nodes fail.
 */
@NullMarked
package io.github.dqlite4j.versioned;

import org.jspecify.annotations.NullMarked;
