/**
 * Sends seeded random statements through the driver to a node, and looks for one that
 * ends or blocks it.
 */
@NullMarked
package io.github.dqlite4j.chaos.fuzz;

import org.jspecify.annotations.NullMarked;
