/**
 * Checks backups for the tool and the starter, which bring the SQLite that reads them.
 * Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.backup;

import org.jspecify.annotations.NullMarked;
