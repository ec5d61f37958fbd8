/**
 * What the SQL functions of our nodes do to values, in Java. The driver applies it to
 * parameters and literals, and the development node to rows. The engine has the same in
 * C, with the same results and messages. A value is {@code null}, a {@code Long}, a
 * {@code Double}, a {@code String} or a {@code byte[]}. Not API.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.values;

import org.jspecify.annotations.NullMarked;
