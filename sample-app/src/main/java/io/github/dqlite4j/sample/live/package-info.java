/**
 * Tells the open pages of all instances that the data has changed.
 */
@NullMarked
package io.github.dqlite4j.sample.live;

import org.jspecify.annotations.NullMarked;
