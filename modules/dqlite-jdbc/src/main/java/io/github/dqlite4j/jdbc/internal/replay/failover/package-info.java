/**
 * Continues a transaction on the next leader. Its statements compute their values again,
 * and must give the answers that the application was told. The entry is {@code
 * FailoverReplay}. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.replay.failover;

import org.jspecify.annotations.NullMarked;
