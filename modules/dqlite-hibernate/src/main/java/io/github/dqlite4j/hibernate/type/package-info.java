/**
 * Conversion between Java values and dqlite, which only stores integers, doubles, text
 * and bytes.
 */
@NullMarked
package io.github.dqlite4j.hibernate.type;

import org.jspecify.annotations.NullMarked;
