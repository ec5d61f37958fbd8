/**
 * Events for all instances of an application. {@code EventCodec} turns a record into an
 * entry of the log, as the JSON of {@code EventJson}. On each instance, {@code
 * EventDispatcher} hands it to the listeners.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.events;

import org.jspecify.annotations.NullMarked;
