package io.github.dqlite4j.node.internal.transport;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.engine.Engine;

/**
 * The address on which the engine listens. {@code toString()} returns the form that the
 * engine expects.
 */
public interface EngineAddress extends NodeEndpoint {

	/**
	 * Find out why the engine can't listen on this address. The engine does not report
	 * the reason.
	 * @param engine the engine
	 * @return the reason
	 * @throws NodeStartException if a test of the address fails with the reason
	 */
	NodeStartException refused(Engine engine) throws NodeStartException;

}
