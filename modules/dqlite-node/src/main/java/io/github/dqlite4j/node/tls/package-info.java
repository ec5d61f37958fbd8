/**
 * TLS for the engine, which only supports plain text. Encrypted connections end in this
 * process and are forwarded over sockets that no other process can use. The driver's
 * {@code client.tls} decides which certificates are valid.
 */
@NullMarked
package io.github.dqlite4j.node.tls;

import org.jspecify.annotations.NullMarked;
