/**
 * Tests for the definitions and settings of PostgreSQL, MySQL and H2.
 */
@NullMarked
package io.github.dqlite4j.definitions;

import org.jspecify.annotations.NullMarked;
