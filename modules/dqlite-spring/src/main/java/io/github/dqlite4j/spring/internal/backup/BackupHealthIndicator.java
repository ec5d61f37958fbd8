package io.github.dqlite4j.spring.internal.backup;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Shows the result of the scheduled backups. A failed backup does not change the status
 * to DOWN, because the instance still works and must not be taken out of service.
 */
public final class BackupHealthIndicator extends AbstractHealthIndicator {

	static final Status WARNING = new Status("WARNING");

	private final BackupScheduler backup;

	/**
	 * Create the indicator for the backups of this instance.
	 */
	public BackupHealthIndicator(BackupScheduler backup) {
		this.backup = backup;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		BackupStatus status = this.backup.status();
		builder.status((status.problem() != null) ? WARNING : Status.UP)
			.withDetail("taken", status.successes())
			.withDetail("failed", status.failures());
		if (status.lastSuccess() != null) {
			builder.withDetail("newest", status.lastSuccess().toString());
		}
		if (status.lastFile() != null) {
			builder.withDetail("file", status.lastFile().toString()).withDetail("size", status.lastSize());
		}
		if (status.problem() != null) {
			builder.withDetail("problem", status.problem());
		}
	}

}
