/**
 * Tests for ALTER TABLE, DROP TABLE and TRUNCATE.
 */
@NullMarked
package io.github.dqlite4j.alter;

import org.jspecify.annotations.NullMarked;
