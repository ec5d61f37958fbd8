/**
 * Nodes and clients for tests.
 */
@NullMarked
package io.github.dqlite4j.testing;

import org.jspecify.annotations.NullMarked;
