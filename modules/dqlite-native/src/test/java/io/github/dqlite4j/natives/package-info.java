/**
 * Tests for the scripts that build the engine.
 */
package io.github.dqlite4j.natives;
