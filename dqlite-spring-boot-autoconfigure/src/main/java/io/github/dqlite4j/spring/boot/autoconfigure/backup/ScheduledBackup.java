package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.time.Clock;

import io.github.dqlite4j.spring.internal.backup.BackupDirectory;
import io.github.dqlite4j.spring.internal.backup.BackupSchedule;
import io.github.dqlite4j.spring.internal.backup.BackupScheduler;

/**
 * The bean that takes the scheduled backups. Its name is that of their logger.
 */
public final class ScheduledBackup extends BackupScheduler {

	ScheduledBackup(BackupSchedule schedule, BackupDirectory directory, int keep, Source source, Clock clock,
			boolean temporary) {
		super(schedule, directory, keep, source, clock, temporary);
	}

}
