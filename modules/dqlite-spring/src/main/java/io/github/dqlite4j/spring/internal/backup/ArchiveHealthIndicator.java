package io.github.dqlite4j.spring.internal.backup;

import java.time.Duration;

import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.spring.internal.node.ArchivingNode;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Shows whether commits reach the archive. It is never DOWN, because the instance works
 * without the store.
 */
public final class ArchiveHealthIndicator extends AbstractHealthIndicator {

	private static final Duration TOLERATED_LAG = Duration.ofSeconds(20);

	/** A follower learns of an upload up to four intervals later. */
	private static final int TOLERATED_INTERVALS = 5;

	private final ArchivingNode node;

	private final Duration limit;

	private final boolean isReadOnly;

	/**
	 * Create the indicator for the archive of a node.
	 */
	public ArchiveHealthIndicator(ArchivingNode node, Duration interval, boolean isReadOnly) {
		this.isReadOnly = isReadOnly;
		this.node = node;
		this.limit = TOLERATED_LAG.plus(interval.multipliedBy(TOLERATED_INTERVALS));
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		if (this.isReadOnly) {
			builder.up().withDetail("readOnly", true);
			return;
		}
		ArchiveStatus status = this.node.archiveStatus();
		if (status == null) {
			builder.status(BackupHealthIndicator.WARNING)
				.withDetail("problem", "Nothing is archived: the setting is empty, or ignored in a test.");
			return;
		}
		builder.up()
			.withDetail("lagSeconds", status.lag().toSeconds())
			.withDetail("spoolBytes", status.spoolBytes())
			.withDetail("gaps", status.gaps());
		String problem = status.problem();
		if (problem == null && status.lag().compareTo(this.limit) > 0) {
			problem = "A commit of " + status.lag().toSeconds()
					+ " s ago is not in the archive. Check the store and the log of the leader, and that all nodes have the same archive.";
		}
		if (problem != null) {
			builder.status(BackupHealthIndicator.WARNING).withDetail("problem", problem);
		}
	}

}
