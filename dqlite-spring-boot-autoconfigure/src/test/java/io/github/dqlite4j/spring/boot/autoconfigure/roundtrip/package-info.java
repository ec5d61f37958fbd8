/**
 * Tests for the round trips of an application.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.roundtrip;

import org.jspecify.annotations.NullMarked;
