/**
 * Tests for the SQL functions and the schema mark, on the engine and the development
 * node.
 */
@NullMarked
package io.github.dqlite4j.functions;

import org.jspecify.annotations.NullMarked;
