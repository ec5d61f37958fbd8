package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What the edit {@code log-progress} of the engine has recorded. The other files must
 * have at least this much. They may have more, after a power failure or after a run of
 * another engine.
 *
 * @param node the id of the node
 * @param stopped whether it stopped in order
 * @param last the last entry that was written
 * @param closed the last entry in a closed segment or a snapshot
 * @param openCounter the number of the open segment that was written last, or 0
 * @param openFirst the first entry of that segment
 * @param vote the newest term and vote
 */
record Progress(long node, boolean stopped, long last, long closed, long openCounter, long openFirst, Vote vote) {

	/**
	 * For a directory without a record.
	 */
	static final Progress NONE = new Progress(0, true, 0, 0, 0, 0, Vote.NONE);

	private static final int FORMAT = 1;

	private static final int CONTENT = 10 * Long.BYTES;

	static Progress read(Path file) throws IOException {
		// the file is created before it is written
		if (Files.notExists(file) || Files.size(file) == 0) {
			return NONE;
		}
		byte[] bytes = Files.readAllBytes(file);
		ByteBuffer words = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
		if (bytes.length != CONTENT + Long.BYTES
				|| words.getLong(CONTENT) != Integer.toUnsignedLong(Checksum.of(bytes, 0, CONTENT))) {
			throw new FormatException("its checksum is wrong");
		}
		if (words.getLong() != FORMAT) {
			throw new FormatException("its format is unknown");
		}
		return new Progress(words.getLong(), words.getLong() != 0, words.getLong(), words.getLong(), words.getLong(),
				words.getLong(), new Vote(words.getLong(), words.getLong(), words.getLong()));
	}

}
