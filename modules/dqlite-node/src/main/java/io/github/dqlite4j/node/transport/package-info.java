/**
 * Connections in plain text. {@link PlainTransport} is the entry. It is not in
 * {@code internal.transport}, because its name is API: it names a logger.
 */
@NullMarked
package io.github.dqlite4j.node.transport;

import org.jspecify.annotations.NullMarked;
