/**
 * Checks that the SQL which a release has accepted is still accepted. For
 * {@code build/record-sql.sh}, {@code CaptureMain} collects the statements of the
 * release's tests, and {@code AcceptanceMain} keeps those that its driver accepts.
 * {@code ReleasedSqlTests} replays them.
 */
@NullMarked
package io.github.dqlite4j.compatibility.sql;

import org.jspecify.annotations.NullMarked;
