/**
 * Events for all instances of an application. {@code ClusterEvents} appends a record to
 * the log in {@code internal}, as the JSON of {@code EventJson}. On each instance,
 * {@code EventDispatcher} hands it to the listeners.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.events;

import org.jspecify.annotations.NullMarked;
