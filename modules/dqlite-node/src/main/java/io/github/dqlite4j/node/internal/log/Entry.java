package io.github.dqlite4j.node.internal.log;

import java.io.IOException;

/**
 * An entry of the log, without the content of its pages.
 *
 * @param index its place in the log
 * @param term the term of the leader that made it
 * @param kind what it does
 * @param time microseconds since 1970, or 0 if it has none
 * @param isEstimated whether the time is when a node noticed the entry, because the
 * leader gave it none
 * @param database the database that it changes, or an empty text
 * @param source the database that it copies, or an empty text
 * @param pages the number of pages that it writes
 */
public record Entry(long index, long term, Kind kind, long time, boolean isEstimated, String database, String source,
		int pages) {

	/**
	 * The size of all pages of the engine.
	 */
	public static final int PAGE_SIZE = 4096;

	/**
	 * Return whether the entry changes a database.
	 */
	public boolean hasData() {
		return this.kind != Kind.NOTHING;
	}

	/**
	 * Return a number that is the same on all members, and tells this entry from one at
	 * the same index of a log that went another way.
	 */
	public long mark() {
		return (this.time == 0 || this.isEstimated) ? this.term : this.time;
	}

	/**
	 * Return this entry with an estimated time.
	 */
	public Entry noticedAt(long estimate) {
		return new Entry(this.index, this.term, this.kind, estimate, true, this.database, this.source, this.pages);
	}

	/**
	 * What an entry does to the databases. An archive stores the ordinals.
	 */
	public enum Kind {

		/** Nothing, as after an election or a change of members. */
		NOTHING,

		/** It writes the pages of one or more whole transactions. */
		PAGES,

		/** It replaces a database by a copy of another. */
		COPY

	}

	/**
	 * The pages of an entry, one after the other.
	 */
	@FunctionalInterface
	public interface Pages {

		/**
		 * Fill an array with the next page, and return its number.
		 */
		int next(byte[] page) throws IOException;

	}

	/**
	 * Receives entries in their order.
	 */
	@FunctionalInterface
	public interface Visitor {

		/**
		 * Take an entry, whose pages need not be read.
		 * @return whether more entries are wanted
		 */
		boolean visit(Entry entry, Pages pages) throws IOException;

	}

}
