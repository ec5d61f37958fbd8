/**
 * Events for all instances of an application: what it declares and calls, and their auto-
 * configuration.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.events;

import org.jspecify.annotations.NullMarked;
