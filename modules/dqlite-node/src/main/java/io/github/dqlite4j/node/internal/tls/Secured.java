package io.github.dqlite4j.node.internal.tls;

/**
 * A connection after its handshake. The engine takes a {@link DirectChannel} over, and a
 * {@link TlsChannel} is relayed to it.
 */
sealed interface Secured permits DirectChannel, TlsChannel {

}
