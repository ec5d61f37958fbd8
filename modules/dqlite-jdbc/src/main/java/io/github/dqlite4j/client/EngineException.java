package io.github.dqlite4j.client;

import io.github.dqlite4j.protocol.Response;

/**
 * Thrown by {@link Sequences} when the engine rejects a request.
 *
 * @deprecated catch {@link io.github.dqlite4j.client.net.EngineException}
 */
@Deprecated
public class EngineException extends io.github.dqlite4j.client.net.EngineException {

	private static final long serialVersionUID = 1L;

	EngineException(int code, String message) {
		super(new Response.Failure(code, message));
	}

}
