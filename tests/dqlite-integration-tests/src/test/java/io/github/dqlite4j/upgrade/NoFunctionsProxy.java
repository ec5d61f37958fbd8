package io.github.dqlite4j.upgrade;

import java.io.IOException;

import io.github.dqlite4j.testing.EarlierEngineProxy;

/**
 * Makes a node look like one without the functions of translated statements, by clearing
 * their bit in its answer to the introduction.
 */
final class NoFunctionsProxy implements AutoCloseable {

	private final EarlierEngineProxy proxy;

	NoFunctionsProxy(String node) throws IOException {
		this.proxy = EarlierEngineProxy.withoutFunctions(node);
	}

	/**
	 * Return a URL with which the driver does not go to the node's own address.
	 */
	String url(String database) {
		return "jdbc:dqlite://" + this.proxy.address() + "/" + database + "?allowedNodes=";
	}

	@Override
	public void close() throws IOException {
		this.proxy.close();
	}

}
