/**
 * Runs three instances of the sample on one machine. An application needs none of this.
 */
@NullMarked
package io.github.dqlite4j.sample.launcher;

import org.jspecify.annotations.NullMarked;
