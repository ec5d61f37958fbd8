package io.github.dqlite4j.node.internal.restore;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;

/**
 * Records in the archive that a cluster has started from a fixed time or from backups. If
 * the setting is forgotten, the next loss of all disks must not take the cluster back
 * there.
 *
 * @param store the store of the archive
 * @param source the time or the backups
 */
record RestoreRecord(ArchiveStore store, RestoreSource source) {

	private static final String FOLDER = "restores";

	/**
	 * Return one of the histories that has begun with this source. A start that failed
	 * has a record, but no history, or one with nothing in it. A rehearsal does not count
	 * either: the history that the source names has gone on beside it.
	 * @param directory a place for downloads
	 */
	Optional<String> findAmong(List<String> histories, Path directory) throws IOException {
		Set<String> names = new HashSet<>();
		this.store.list(FOLDER, "", (name, size) -> names.add(name));
		for (String history : histories) {
			if (names.contains(name(history)) && !new Archive(this.store).isBlank(history, directory)
					&& new Archive(this.store).stillRunningAt(history)
						.stream()
						.noneMatch((older) -> older.equals(this.source.history()))) {
				return Optional.of(history);
			}
		}
		return Optional.empty();
	}

	void write(String history, Path work) throws IOException {
		this.store.put(FOLDER + "/" + name(history), Files.writeString(Files.createTempFile(work, "record", ""),
				"This cluster has started from " + this.source + ".\n"));
	}

	private String name(String history) {
		return history + "-" + UUID.nameUUIDFromBytes(this.source.toString().getBytes(StandardCharsets.UTF_8));
	}

}
