/**
 * TLS for connections to nodes: options and certificates.
 */
@NullMarked
package io.github.dqlite4j.client.tls;

import org.jspecify.annotations.NullMarked;
