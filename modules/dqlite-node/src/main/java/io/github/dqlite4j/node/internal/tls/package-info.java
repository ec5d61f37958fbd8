/**
 * TLS for the engine, which has none of its own. {@link NodeTls} is the entry. Java
 * threads perform the handshakes. The engine then takes the socket over and calls the
 * JDK's cipher ({@code DirectLinks}), or else the connection is relayed to it
 * ({@code TlsLink}). The driver's {@code client.tls} decides which certificates are
 * valid.
 */
@NullMarked
package io.github.dqlite4j.node.internal.tls;

import org.jspecify.annotations.NullMarked;
