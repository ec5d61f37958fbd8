/**
 * Tests for libraries that are used together with a database.
 */
@NullMarked
package io.github.dqlite4j.libraries;

import org.jspecify.annotations.NullMarked;
