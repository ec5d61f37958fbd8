/**
 * Connections between nodes: addresses, ports, and requests to a specific node.
 * {@link Transport} is the entry, and {@link NodeClient} sends the requests. Does not
 * interpret the responses.
 */
@NullMarked
package io.github.dqlite4j.node.internal.transport;

import org.jspecify.annotations.NullMarked;
