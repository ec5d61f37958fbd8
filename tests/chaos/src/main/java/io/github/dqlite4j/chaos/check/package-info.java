/**
 * Checks of the histories.
 */
@NullMarked
package io.github.dqlite4j.chaos.check;

import org.jspecify.annotations.NullMarked;
