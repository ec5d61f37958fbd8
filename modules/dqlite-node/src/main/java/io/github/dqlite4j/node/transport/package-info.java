/**
 * Connections between nodes: addresses, ports, plain text and TLS, and requests to a
 * specific node. Does not interpret the responses.
 */
@NullMarked
package io.github.dqlite4j.node.transport;

import org.jspecify.annotations.NullMarked;
