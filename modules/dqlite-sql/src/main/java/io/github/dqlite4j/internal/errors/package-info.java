/**
 * The rule for values in errors, {@link QuotedValues}, which the compiler and the client
 * of the nodes share. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.internal.errors;

import org.jspecify.annotations.NullMarked;
