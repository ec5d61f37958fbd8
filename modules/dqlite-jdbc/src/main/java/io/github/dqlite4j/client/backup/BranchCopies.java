package io.github.dqlite4j.client.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.protocol.DatabaseName;

/**
 * Copies of the branches and tags of a database, as they are at the instant at which its
 * main branch is copied. They are made before, and must be unchanged when the leader has
 * taken the main branch. Those that have changed are locked for the next attempt. The
 * main branch is never locked.
 */
final class BranchCopies implements Closeable {

	/**
	 * The key of the registry. It is locked last, as by merges.
	 */
	private static final int REGISTRY = Integer.MAX_VALUE;

	private final ConnectionOptions options;

	private final VersionDatabases names;

	private final Path archive;

	private final BackupListener listener;

	private final WatchedDatabase main;

	private final SortedMap<Integer, Copy> copies = new TreeMap<>();

	private boolean versioned;

	private String lastCommit = "";

	BranchCopies(ConnectionOptions options, Path archive, BackupListener listener) throws IOException {
		this.options = options;
		this.names = new VersionDatabases(options.database());
		this.archive = archive;
		this.listener = listener;
		this.main = new WatchedDatabase(options, options.database());
	}

	/**
	 * Return whether the database has versions.
	 */
	boolean isVersioned() {
		return this.versioned;
	}

	private boolean hasVersionsNow() throws IOException {
		return !this.main.name().isReserved() && !this.main.texts(VersionDatabases.HAS_VERSIONS).isEmpty();
	}

	/**
	 * Take the write locks until {@link #confirm()}.
	 * @param all whether of all known databases, or only of those that have changed
	 */
	void lock(boolean all) throws IOException {
		for (Copy copy : this.copies.values()) {
			if (all || copy.busy) {
				copy.database.tryToLock();
			}
		}
	}

	/**
	 * Copy the databases that are new or have changed.
	 */
	void update(DatabaseDump dump) throws IOException {
		this.versioned = hasVersionsNow();
		if (!this.versioned) {
			return;
		}
		WatchedDatabase registry = update(REGISTRY, this.names.registry(), dump);
		List<String> numbers = registry.texts(VersionDatabases.HAS_NUMBERS).isEmpty() ? List.of()
				: registry.texts(VersionDatabases.NUMBERS);
		for (Copy copy : this.copies.headMap(REGISTRY).values()) {
			copy.listed = false;
		}
		for (String text : numbers) {
			int number = Integer.parseInt(text);
			update(number, this.names.branch(number), dump);
		}
	}

	private WatchedDatabase update(int key, DatabaseName name, DatabaseDump dump) throws IOException {
		Copy copy = this.copies.get(key);
		if (copy == null) {
			copy = new Copy(new WatchedDatabase(this.options, name), new BackupFile(name, this.archive, this.listener));
			this.copies.put(key, copy);
		}
		copy.listed = true;
		if (!copy.database.isAsMarked()) {
			copy.database.mark(dump);
			copy.file.receive(dump, () -> true);
		}
		return copy.database;
	}

	/**
	 * Return whether all copies are still current, and release the locks.
	 */
	boolean confirm() throws IOException {
		boolean current = this.versioned == hasVersionsNow();
		for (Copy copy : this.copies.values()) {
			if (copy.listed && !copy.database.isAsMarked()) {
				copy.busy = true;
				current = false;
			}
		}
		this.copies.values().forEach((copy) -> copy.database.unlock());
		if (current && this.versioned) {
			this.lastCommit = String.join("", this.main.texts(VersionDatabases.LAST_COMMIT));
		}
		return current;
	}

	/**
	 * Check the copies and write them to one file.
	 * @param checksum the checksum of the copy of the main branch
	 * @param target the file to write
	 */
	void write(String checksum, CheckedFile target) throws IOException {
		SortedMap<Integer, CheckedFile> files = new TreeMap<>();
		for (Map.Entry<Integer, Copy> each : this.copies.entrySet()) {
			Copy copy = each.getValue();
			copy.database.close();
			if (copy.listed && copy.file.complete()) {
				files.put(each.getKey(), copy.file.content());
			}
		}
		CheckedFile registry = files.remove(REGISTRY);
		new BranchArchive(checksum, this.lastCommit, registry, files).write(target);
	}

	@Override
	public void close() throws IOException {
		this.main.close();
		this.copies.values().forEach((copy) -> copy.database.close());
		for (Copy copy : this.copies.values()) {
			copy.file.close();
		}
	}

	/**
	 * A database and its copy.
	 */
	private static final class Copy {

		private final WatchedDatabase database;

		private final BackupFile file;

		/**
		 * Whether the copy of the registry names it.
		 */
		private boolean listed;

		/**
		 * Whether it has changed during an attempt.
		 */
		private boolean busy;

		Copy(WatchedDatabase database, BackupFile file) {
			this.database = database;
			this.file = file;
		}

	}

}
