/**
 * Test for the upgrade from the previous version.
 */
@NullMarked
package io.github.dqlite4j.upgrade;

import org.jspecify.annotations.NullMarked;
