/**
 * Scheduled backups, and the health and meters of backups and the archive. The entry is
 * {@code BackupScheduler}.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.backup;

import org.jspecify.annotations.NullMarked;
