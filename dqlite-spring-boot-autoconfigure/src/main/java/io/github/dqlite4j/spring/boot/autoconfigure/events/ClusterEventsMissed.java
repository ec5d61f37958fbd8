package io.github.dqlite4j.spring.boot.autoconfigure.events;

/**
 * Tells the listeners of this instance that it may have missed events, or that the data
 * was replaced. They should reload what they keep up to date by events. All events that
 * commit from now on are delivered.
 *
 * @param reason the cause, in words for a log
 */
public record ClusterEventsMissed(String reason) {
}
