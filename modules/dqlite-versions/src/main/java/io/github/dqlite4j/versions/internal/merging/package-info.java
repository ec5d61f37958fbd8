/**
 * Compares states, and applies their difference to the tables of a branch.
 */
@NullMarked
package io.github.dqlite4j.versions.internal.merging;

import org.jspecify.annotations.NullMarked;
