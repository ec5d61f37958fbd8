package io.github.dqlite4j.node.internal.raft;

import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The readable beginning of a file of the log.
 *
 * @param name the name of the file
 * @param entries the number of readable entries
 * @param length the number of bytes that they take
 * @param lastTerm the term of the last one
 * @param highestTerm their highest term, which is not the last one after a recovery
 * @param configuration the last list of members among them or behind damage, with an
 * index that counts from 1 in this file
 * @param databases the names of the databases that they change
 * @param rest what follows them
 * @param time the time of the last one that has a time, or 0
 * @param withoutLastWrite the same without the entries that were written last, or
 * {@code null}
 */
record Segment(String name, long entries, long length, long lastTerm, long highestTerm, Configuration configuration,
		Set<String> databases, Rest rest, long time, @Nullable Segment withoutLastWrite) {

	boolean isEmpty() {
		return this.entries == 0;
	}

	boolean isOlderThan(Segment other) {
		return (this.lastTerm != other.lastTerm) ? this.lastTerm < other.lastTerm
				: this.time != 0 && this.time < other.time;
	}

	/**
	 * Return the readable entries as a closed segment.
	 */
	Segment closedAs(String closedName) {
		return new Segment(closedName, this.entries, this.length, this.lastTerm, this.highestTerm, this.configuration,
				this.databases, Rest.NOTHING, this.time, null);
	}

	/**
	 * What follows the readable entries.
	 */
	enum Rest {

		/** The end of the file. */
		NOTHING,

		/** Space for more entries. */
		ZEROS,

		/**
		 * Too few zeros for the beginning of a batch, which the engine does not accept.
		 */
		PADDING,

		/** Bytes that may be the remains of one unfinished write. */
		UNFINISHED,

		/** A bad batch that a later write followed. */
		DAMAGED

	}

}
