/**
 * The operations of the clients and their outcomes.
 */
@NullMarked
package io.github.dqlite4j.chaos.history;

import org.jspecify.annotations.NullMarked;
