package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/**
 * The entry that the engine appends when it overwrites the list of members. The engine
 * gives it the term 1. Other builds order snapshots by their terms, and would take one
 * that ends with this entry for the oldest one, and delete it together with the log that
 * the snapshot was to replace.
 */
final class RecoveredEntry {

	/** After the format of the segment. */
	private static final int CHECKSUM = 8;

	/** After the checksums of header and data. */
	private static final int HEADER = 16;

	/** After the number of entries. */
	private static final int TERM = 24;

	/** After the term, the type and the length of the only entry. */
	private static final int DATA = 40;

	private RecoveredEntry() {
	}

	/**
	 * Give the entry the current term of the node. This changes one sector, which a disk
	 * writes completely or not at all.
	 * @param directory a data directory whose members have just been overwritten
	 * @throws IOException if the entry can't be read or written
	 */
	static void correctTerm(Path directory) throws IOException {
		RaftState state = RaftDirectory.readQuickly(directory);
		long term = Math.max(state.term(), state.snapshot().term());
		if (state.last().term() >= term) {
			return;
		}
		Path file = directory.resolve(String.format(Locale.ROOT, "%1$016d-%1$016d", state.last().index()));
		ByteBuffer start = ByteBuffer.wrap(Files.readAllBytes(file), 0, DATA).order(ByteOrder.LITTLE_ENDIAN);
		start.putLong(TERM, term);
		Checksum checksum = new Checksum();
		checksum.update(start.slice(HEADER, DATA - HEADER));
		start.putInt(CHECKSUM, checksum.value());
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
			while (start.hasRemaining()) {
				channel.write(start);
			}
			channel.force(false);
		}
	}

}
