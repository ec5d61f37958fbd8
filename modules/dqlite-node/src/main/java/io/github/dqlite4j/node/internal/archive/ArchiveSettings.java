package io.github.dqlite4j.node.internal.archive;

import java.time.Duration;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.archive.ArchiveStore;

/**
 * How a node archives.
 *
 * @param store where to
 * @param interval how long the leader gathers commits; the other pauses are multiples of
 * it
 * @param retention how far back the archive reaches at least, or zero to delete nothing
 * @param spoolLimit the most bytes in the spool
 * @param diskReserve the node's reserve of disk space
 */
public record ArchiveSettings(ArchiveStore store, Duration interval, Duration retention, long spoolLimit,
		long diskReserve) {

	private static final long FREE_WITHOUT_RESERVE = 64L << 20;

	private static final int MERGED_LOGS_PER_BASE = 24;

	Deadline afterIntervals(int count) {
		return Deadline.within(this.interval.multipliedBy(count));
	}

	Deadline withinBasePeriod(int intervals) {
		Duration usual = this.interval.multipliedBy(intervals);
		return Deadline.within((usual.compareTo(basePeriod()) < 0) ? usual : basePeriod());
	}

	/**
	 * Return the age at which a base gets a successor.
	 */
	Duration basePeriod() {
		Duration quarter = this.retention.dividedBy(4);
		return (quarter.isZero() || quarter.toDays() > 0) ? Duration.ofDays(1) : quarter;
	}

	/**
	 * Return the longest time whose commits one merged log holds: an hour, or less with a
	 * short retention, which pruning exceeds by up to two of these.
	 */
	Duration mergeSpan() {
		return basePeriod().dividedBy(MERGED_LOGS_PER_BASE);
	}

	/**
	 * Return the free space that the archive leaves alone. With the file of the reserve,
	 * it is what a node needs to run again after its disk was full.
	 */
	long leaveFree() {
		return (this.diskReserve > 0) ? this.diskReserve : FREE_WITHOUT_RESERVE;
	}

}
