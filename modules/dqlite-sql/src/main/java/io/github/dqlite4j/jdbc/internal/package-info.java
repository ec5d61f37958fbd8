/**
 * The names of SQLStates and the exceptions for refused SQL, for the compiler, the driver
 * and the modules that build on it. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal;

import org.jspecify.annotations.NullMarked;
