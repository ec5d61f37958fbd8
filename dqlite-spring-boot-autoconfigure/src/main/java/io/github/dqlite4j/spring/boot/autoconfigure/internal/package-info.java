/**
 * How the names and values of properties are read, and hooks into the start. Public only
 * for the other packages of the auto-configuration.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import org.jspecify.annotations.NullMarked;
