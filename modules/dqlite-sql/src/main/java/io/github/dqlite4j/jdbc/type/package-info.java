/**
 * The text forms of times. The driver has the other conversions of this package.
 */
@NullMarked
package io.github.dqlite4j.jdbc.type;

import org.jspecify.annotations.NullMarked;
