/**
 * The log behind events and cache invalidation. The entry is {@code EventLog}. It writes
 * with {@code LogWriter} and reads with {@code LogPoller}, while {@code LogPruner}
 * creates the table and keeps it small.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.eventlog;

import org.jspecify.annotations.NullMarked;
