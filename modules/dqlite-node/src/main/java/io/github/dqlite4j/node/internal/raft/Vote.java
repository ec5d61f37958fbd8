package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The term and the vote of a node. The engine writes them alternately to
 * {@code metadata1} and {@code metadata2}, in place and without a checksum.
 *
 * @param version counts the writes; odd in the first file and even in the second
 * @param term the last term that the node has seen
 * @param candidate the node that it voted for in that term, or 0
 */
record Vote(long version, long term, long candidate) {

	static final Vote NONE = new Vote(0, 0, 0);

	private static final int FORMAT = 1;

	private static final int SIZE = 4 * Long.BYTES;

	/**
	 * Read the newer file, and check that it is the last one that the node wrote.
	 * @param directory the data directory
	 * @param recorded the last recorded vote, which may be an older one
	 * @param logTerm the highest term in the log
	 * @param reading decides what an error of a read means
	 * @param problems receives a sentence if term and vote can't be trusted
	 * @return the newer vote
	 */
	static Vote read(Path directory, Vote recorded, long logTerm, Reading reading, List<String> problems)
			throws IOException {
		Vote first = read(directory.resolve("metadata1"), reading, problems);
		Vote second = read(directory.resolve("metadata2"), reading, problems);
		Vote newer = (first.version > second.version) ? first : second;
		Vote older = (first.version > second.version) ? second : first;
		if (!problems.isEmpty()) {
			return newer;
		}
		if (newer.equals(NONE) && (logTerm > 0 || recorded.version > 0)) {
			problems.add("The files metadata1 and metadata2, which hold term and vote, are missing or empty.");
		}
		else if (older.equals(NONE) && Math.max(newer.version, recorded.version) > 1) {
			problems.add("The file metadata" + (first.equals(NONE) ? 1 : 2)
					+ ", which holds term and vote, is missing or cut.");
		}
		else if (newer.term < logTerm || !newer.equals(recorded) && !newer.follows(older, recorded)) {
			problems.add("The file metadata1 or metadata2 is damaged: it lacks the last term or vote.");
		}
		return newer;
	}

	private boolean follows(Vote older, Vote recorded) {
		return this.version == older.version + 1 && isAfter(older) && isAfter(recorded)
				&& (older.version != recorded.version || older.equals(recorded));
	}

	private boolean isAfter(Vote other) {
		return this.version > other.version && (this.term > other.term
				|| this.term == other.term && (other.candidate == 0 || other.candidate == this.candidate));
	}

	private static Vote read(Path file, Reading reading, List<String> problems) throws IOException {
		try {
			// the engine takes a short file for one whose creation was interrupted
			if (Files.notExists(file) || Files.size(file) < SIZE) {
				return NONE;
			}
			ByteBuffer words = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
			long format = words.getLong();
			Vote vote = new Vote(words.getLong(), words.getLong(), words.getLong());
			if (words.hasRemaining() || format != FORMAT || vote.version <= 0 || !file.endsWith(vote.file())) {
				throw new FormatException("it does not hold a term and a vote");
			}
			return vote;
		}
		catch (IOException ex) {
			problems.add(reading.describe(file, ex));
			return NONE;
		}
	}

	String file() {
		return (this.version % 2 == 1) ? "metadata1" : "metadata2";
	}

	byte[] encode() {
		return ByteBuffer.allocate(SIZE)
			.order(ByteOrder.LITTLE_ENDIAN)
			.putLong(FORMAT)
			.putLong(this.version)
			.putLong(this.term)
			.putLong(this.candidate)
			.array();
	}

}
