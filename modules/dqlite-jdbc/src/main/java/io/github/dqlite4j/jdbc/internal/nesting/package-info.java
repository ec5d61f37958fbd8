/**
 * Lets a transaction that has written step aside for another one of its thread, and
 * repeats it afterwards with the same effect. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.nesting;

import org.jspecify.annotations.NullMarked;
