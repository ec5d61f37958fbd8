/**
 * The choice among the schema scripts that libraries bring.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.scripts.internal;

import org.jspecify.annotations.NullMarked;
