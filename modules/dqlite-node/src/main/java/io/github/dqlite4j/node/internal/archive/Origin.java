package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.disk.AtomicFile;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the notes in the folder of a history say about its place among the others. The
 * name of a note holds all of its facts. Any note may be missing, as in the archives of
 * earlier releases.
 *
 * @param notes the names of the notes
 */
public record Origin(List<String> notes) {

	private static final Logger logger = LoggerFactory.getLogger(Origin.class);

	/** A file in the spool with the names of notes. */
	private static final String WAITING = "waiting-notes";

	private static final String RESTORED = "restored-from-";

	private static final String RECOVERED = "recovered-from-";

	private static final String BACKUPS = "started-from-backups";

	private static final String AFTER = "began-after-";

	private static final String OUTLIVED = "ran-beside-";

	static Origin of(HistoryStore history) throws IOException {
		List<String> names = new ArrayList<>();
		history.store().list(history.id(), "", (name, size) -> names.add(name));
		return new Origin(names.stream().sorted().toList());
	}

	/**
	 * Note from where a founder has its data, before its engine starts. A full store must
	 * not keep a cluster from coming back. So notes that it refuses wait in the spool for
	 * {@link #sendWaiting}.
	 * @param source the moment of the archive, or {@code null} for backups
	 * @param isEnd whether that moment was the end of its history
	 * @param scratch a file to write
	 */
	public static void noteRestore(ArchiveStore store, String id, @Nullable Replayed source, boolean isEnd,
			Path scratch, Path dataDirectory) throws IOException {
		List<String> notes = List.of(BACKUPS);
		if (source != null) {
			Position position = new Position(source.history(), source.entry());
			// a commit that has arrived during the restore is one that this cluster lacks
			notes = isEnd ? List.of(RESTORED + position, AFTER + position) : List.of(RESTORED + position);
		}
		try {
			for (String note : notes) {
				put(new HistoryStore(store, id), note, scratch);
			}
		}
		catch (IOException ex) {
			logger.warn("The origin of the new cluster can't be noted in the archive {} yet: {}", store, ex.toString());
			AtomicFile.write(new Spool(dataDirectory, id, 0, 0).file(WAITING), String.join("\n", notes));
		}
	}

	static void sendWaiting(HistoryStore history, Spool spool) throws IOException {
		Path waiting = spool.file(WAITING);
		if (!Files.notExists(waiting)) {
			for (String note : Files.readAllLines(waiting)) {
				put(history, note, spool.temporary());
			}
			Files.delete(waiting);
		}
	}

	/**
	 * Note where the other histories end while a new one begins.
	 */
	static void noteEnds(HistoryStore history, List<HistoryName> others, Path scratch) throws IOException {
		Origin known = of(history);
		for (HistoryName other : others) {
			if (known.endOf(other.id()).isEmpty()) {
				long end = new HistoryStore(history.store(), other.id()).tail().end();
				put(history, AFTER + new Position(other.id(), end), scratch);
			}
		}
	}

	static void noteRecovery(HistoryStore history, String recovered, Path scratch) throws IOException {
		putOnce(history, RECOVERED + recovered, scratch);
	}

	static void noteRunningBeside(HistoryStore history, String newer, Path scratch) throws IOException {
		putOnce(history, OUTLIVED + newer, scratch);
	}

	private static void putOnce(HistoryStore history, String note, Path scratch) throws IOException {
		if (!of(history).notes.contains(note)) {
			put(history, note, scratch);
		}
	}

	private static void put(HistoryStore history, String note, Path scratch) throws IOException {
		try {
			history.store()
				.put(history.id() + "/" + note,
						Files.writeString(scratch, "A restore reads the name of this object to choose a history.\n"));
		}
		finally {
			Files.deleteIfExists(scratch);
		}
	}

	Optional<Position> restoredFrom() {
		return positions(RESTORED).findFirst();
	}

	/**
	 * Return the history from which this one was restored or recovered.
	 */
	Optional<String> parent() {
		return restoredFrom().map(Position::history).or(() -> values(RECOVERED).findFirst());
	}

	/**
	 * Return the last entry that an older history had when this one began.
	 */
	Optional<Long> endOf(String older) {
		return positions(AFTER).filter((end) -> end.history.equals(older)).map(Position::entry).findFirst();
	}

	boolean ranBeside(String newer) {
		return this.notes.contains(OUTLIVED + newer);
	}

	Optional<String> describe() {
		return restoredFrom().map((source) -> "restored from entry " + source.entry + " of " + source.history)
			.or(() -> values(RECOVERED).findFirst().map((id) -> "recovered from " + id))
			.or(() -> values(BACKUPS).findFirst().map((none) -> "started from backups"));
	}

	private Stream<Position> positions(String prefix) {
		return values(prefix).filter((value) -> value.matches("[0-9a-f]{16}-\\d{16}"))
			.map((value) -> value.split("-"))
			.map((parts) -> new Position(parts[0], Long.parseLong(parts[1])));
	}

	private Stream<String> values(String prefix) {
		return this.notes.stream()
			.filter((note) -> note.startsWith(prefix))
			.map((note) -> note.substring(prefix.length()));
	}

	record Position(String history, long entry) {

		@Override
		public String toString() {
			return this.history + "-" + Item.digits(this.entry);
		}

	}

}
