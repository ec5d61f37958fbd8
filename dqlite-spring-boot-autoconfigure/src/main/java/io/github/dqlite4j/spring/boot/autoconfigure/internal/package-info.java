/**
 * How the names and values of properties are read. Public only for the other packages of
 * the auto-configuration.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import org.jspecify.annotations.NullMarked;
