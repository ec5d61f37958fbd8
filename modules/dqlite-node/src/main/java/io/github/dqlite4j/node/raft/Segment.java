package io.github.dqlite4j.node.raft;

import java.util.Set;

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
 */
record Segment(String name, long entries, long length, long lastTerm, long highestTerm, Configuration configuration,
		Set<String> databases, Rest rest) {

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

		/** A bad batch that a later write followed, or bytes that the disk can't read. */
		DAMAGED

	}

}
