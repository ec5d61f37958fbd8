package io.github.dqlite4j.node.internal.tls;

import javax.net.ssl.SSLEngine;

import io.github.dqlite4j.client.internal.ReaderId;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted connection of which nothing has been read since its handshake.
 *
 * @param descriptor its socket
 * @param cipher has its keys
 * @param reader the reader, if it is that of a client with a token
 */
record DirectChannel(SocketDescriptor descriptor, SSLEngine cipher, @Nullable ReaderId reader) implements Secured {
}
