/**
 * An application with Spring Data JDBC.
 */
@NullMarked
package io.github.dqlite4j.libraries.aggregates;

import org.jspecify.annotations.NullMarked;
