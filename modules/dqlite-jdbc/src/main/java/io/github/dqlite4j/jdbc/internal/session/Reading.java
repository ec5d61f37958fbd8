package io.github.dqlite4j.jdbc.internal.session;

import java.io.IOException;

import io.github.dqlite4j.client.net.EngineException;

/**
 * A read from an open result.
 *
 * @param <T> the type of the result
 */
@FunctionalInterface
public interface Reading<T> {

	T run() throws IOException, EngineException;

}
