package io.github.dqlite4j.node.internal.raft;

import java.util.Comparator;

/**
 * The end of a log. The log whose last entry has the higher term is more advanced, or the
 * longer one if the terms are equal. Voters use the same rule to elect a leader.
 *
 * @param term the term of the last entry
 * @param index the index of the last entry; 0 if there is none
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {

	/**
	 * The position of an empty log.
	 */
	public static final LogPosition NONE = new LogPosition(0, 0);

	private static final Comparator<LogPosition> ORDER = Comparator.comparingLong(LogPosition::term)
		.thenComparingLong(LogPosition::index);

	@Override
	public int compareTo(LogPosition other) {
		return ORDER.compare(this, other);
	}

	@Override
	public String toString() {
		return "term " + this.term + ", index " + this.index;
	}

}
