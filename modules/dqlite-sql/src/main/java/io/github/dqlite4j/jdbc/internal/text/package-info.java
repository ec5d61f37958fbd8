/**
 * Writes names and texts into SQL. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.text;

import org.jspecify.annotations.NullMarked;
