/**
 * Tests for TLS between the driver and nodes.
 */
@NullMarked
package io.github.dqlite4j.jdbc.tls;

import org.jspecify.annotations.NullMarked;
