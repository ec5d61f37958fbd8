package io.github.dqlite4j.node;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.engine.EngineLoader;

/**
 * The engine of this process.
 */
public final class LoadedEngine {

	private LoadedEngine() {
	}

	/**
	 * Return the version of the engine.
	 */
	public static String version() {
		try {
			return EngineLoader.shared().load(null).version();
		}
		catch (NodeStartException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
