/**
 * Lets a transaction step aside for another one of its thread. Afterwards its statements
 * are steered to have their former effects. The entry is {@code Aside}. Not for
 * applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.replay.suspension;

import org.jspecify.annotations.NullMarked;
