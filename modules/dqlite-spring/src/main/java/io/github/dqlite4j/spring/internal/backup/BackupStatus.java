package io.github.dqlite4j.spring.internal.backup;

import java.nio.file.Path;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Results of the scheduled backups of this instance. Immutable.
 *
 * @param successes the number of successful backups
 * @param failures the number of failed attempts
 * @param lastSuccess the time of the newest backup, taken by this instance or another one
 * with the same directory, or {@code null} if there is none
 * @param lastFile the newest backup taken by this instance, or {@code null}
 * @param lastSize its size in bytes
 * @param problem why the last attempt failed, or what else is wrong; {@code null} if each
 * database has a recent backup
 */
public record BackupStatus(long successes, long failures, @Nullable Instant lastSuccess, @Nullable Path lastFile,
		long lastSize, @Nullable String problem) {

	static BackupStatus none() {
		return new BackupStatus(0, 0, null, null, 0, null);
	}

	/**
	 * Record the newest backup in the directory.
	 */
	BackupStatus seen(@Nullable Instant newest) {
		return new BackupStatus(this.successes, this.failures, newest, this.lastFile, this.lastSize, this.problem);
	}

	BackupStatus with(@Nullable String finding) {
		return new BackupStatus(this.successes, this.failures, this.lastSuccess, this.lastFile, this.lastSize, finding);
	}

	BackupStatus taken(Instant time, Path file, long size) {
		return new BackupStatus(this.successes + 1, this.failures, time, file, size, this.problem);
	}

	BackupStatus failed(String reason) {
		return new BackupStatus(this.successes, this.failures + 1, this.lastSuccess, this.lastFile, this.lastSize,
				reason);
	}

}
