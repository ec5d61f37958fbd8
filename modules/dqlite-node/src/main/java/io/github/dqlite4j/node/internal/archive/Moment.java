package io.github.dqlite4j.node.internal.archive;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Where a replay ends.
 *
 * @param time the time, or {@code null} if the entry decides
 * @param entry the last entry to apply
 */
public record Moment(@Nullable Instant time, long entry) {

	/**
	 * The end of the archive.
	 */
	public static final Moment LATEST = new Moment(null, Long.MAX_VALUE);

	/**
	 * Return the moment before the first commit whose time is later than this one.
	 */
	public static Moment at(Instant time) {
		return new Moment(time, Long.MAX_VALUE);
	}

	/**
	 * Return the moment after an entry of the log, which needs no clock.
	 */
	public static Moment entry(long index) {
		return new Moment(null, index);
	}

	@Override
	public String toString() {
		return (this.time != null) ? this.time.toString() : equals(LATEST) ? "its end" : "entry " + this.entry;
	}

}
