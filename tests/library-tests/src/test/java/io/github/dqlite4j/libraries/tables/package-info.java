/**
 * Tests of the tables that libraries find or create.
 */
@NullMarked
package io.github.dqlite4j.libraries.tables;

import org.jspecify.annotations.NullMarked;
