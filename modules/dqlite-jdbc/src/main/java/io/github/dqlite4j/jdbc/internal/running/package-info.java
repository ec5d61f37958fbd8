/**
 * Decides how a statement runs: by a hook, in steps, or translated, with its sequences
 * and generated keys. Independent of the {@code java.sql} facades.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.running;

import org.jspecify.annotations.NullMarked;
