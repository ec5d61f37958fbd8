/**
 * Utilities for the tests of the tool.
 */
@NullMarked
package io.github.dqlite4j.tool.testing;

import org.jspecify.annotations.NullMarked;
