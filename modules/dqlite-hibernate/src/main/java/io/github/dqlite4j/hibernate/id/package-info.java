/**
 * Sequences and the ID generators that use them.
 */
@NullMarked
package io.github.dqlite4j.hibernate.id;

import org.jspecify.annotations.NullMarked;
