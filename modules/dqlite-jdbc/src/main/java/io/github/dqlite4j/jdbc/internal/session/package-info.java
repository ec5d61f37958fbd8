/**
 * The session of a connection on the leader, its timeouts, and what it shares with
 * others. The entry is {@code SessionHolder}. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.session;

import org.jspecify.annotations.NullMarked;
