package io.github.dqlite4j.jdbc.internal.session;

import java.io.IOException;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.EngineException;

/**
 * An exchange with the engine.
 *
 * @param <T> the type of the result
 */
@FunctionalInterface
public interface Exchange<T> {

	T run(Session session) throws IOException, EngineException;

}
