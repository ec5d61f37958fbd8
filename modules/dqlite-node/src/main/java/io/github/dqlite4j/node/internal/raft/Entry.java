package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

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
 * @param part its place in a large transaction, if its kind is {@link Kind#PART}
 */
public record Entry(long index, long term, Kind kind, long time, boolean isEstimated, String database, String source,
		int pages, @Nullable Part part) {

	/**
	 * The size of all pages of the engine.
	 */
	public static final int PAGE_SIZE = 4096;

	/** Where the first page has the number of pages, which is 0 after a deletion. */
	public static final int SIZE_OFFSET = 28;

	/**
	 * Create an entry that is no part.
	 */
	public Entry(long index, long term, Kind kind, long time, boolean isEstimated, String database, String source,
			int pages) {
		this(index, term, kind, time, isEstimated, database, source, pages, null);
	}

	/**
	 * Return whether the entry changes a database. Of a large transaction, only the last
	 * part does.
	 */
	public boolean hasData() {
		return (this.part != null) ? this.part.isLast() && this.pages > 0 : this.kind != Kind.NOTHING;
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
		return new Entry(this.index, this.term, this.kind, estimate, true, this.database, this.source, this.pages,
				this.part);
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
		COPY,

		/** It has some pages of a large transaction. Without any, it gives that up. */
		PART,

		/** Like {@link #PAGES}, but it has only the changed bytes of each page. */
		CHANGES

	}

	/**
	 * The place of an entry in a large transaction.
	 *
	 * @param size the pages of the database after the transaction
	 * @param isFirst whether it begins the transaction, and gives up any earlier one
	 * @param isLast whether it commits the transaction
	 */
	public record Part(long size, boolean isFirst, boolean isLast) {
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

		/**
		 * Return the next page of an entry of the kind {@link Kind#CHANGES}, which has no
		 * whole pages.
		 */
		default PageChange nextChange() throws IOException {
			throw new IllegalStateException("The entry has only whole pages");
		}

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
