package io.github.dqlite4j.chaos.history;

/**
 * An operation of a client.
 *
 * @param <T> the type of the value
 * @param client the client
 * @param start the start, as {@link System#nanoTime()}
 * @param end when the client knew the outcome, as {@link System#nanoTime()}
 * @param outcome the outcome
 * @param value the operation and its result
 */
public record Operation<T>(String client, long start, long end, Outcome outcome, T value) {

}
