package io.github.dqlite4j.client.tls;

import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

/**
 * Supplies one context. Unlike a lambda, it makes options with the same context equal, so
 * that they share a cluster.
 *
 * @param get the context
 */
record FixedContext(SSLContext get) implements Supplier<SSLContext> {
}
