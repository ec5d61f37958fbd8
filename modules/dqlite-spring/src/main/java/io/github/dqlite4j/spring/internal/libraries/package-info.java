/**
 * The storage of JobRunr and ShedLock, and the check whether the script of a library has
 * run.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.libraries;

import org.jspecify.annotations.NullMarked;
