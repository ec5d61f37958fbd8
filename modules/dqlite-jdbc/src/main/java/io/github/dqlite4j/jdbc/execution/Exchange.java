package io.github.dqlite4j.jdbc.execution;

import java.io.IOException;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.EngineException;

/**
 * An exchange with the engine.
 *
 * @param <T> the type of the result
 */
@FunctionalInterface
interface Exchange<T> {

	T run(Session session) throws IOException, EngineException;

}
