package io.github.dqlite4j.client.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * Backs up a database of a running cluster to a plain SQLite file. The backup contains
 * every transaction that was acknowledged before it began, and no partial ones (see
 * {@link DatabaseDump}). Its memory use does not depend on the size of the database.
 * <p>
 * The counters of sequences are copied after the database to a second file. They may be
 * ahead of the rows, which skips numbers, but never behind, which would repeat them.
 */
public final class DatabaseBackup {

	private final Cluster cluster;

	private final BackupListener listener;

	private boolean replacing;

	private boolean requireConfirmation = true;

	/**
	 * Create a backup of the database in the options of a cluster.
	 * @param cluster the cluster
	 * @param listener receives the progress
	 */
	public DatabaseBackup(Cluster cluster, BackupListener listener) {
		this.cluster = cluster;
		this.listener = listener;
	}

	/**
	 * Return the file with the counters of a backup's sequences. The database file only
	 * has their definitions.
	 * @param backup the backup of the database
	 * @return the file next to it, which may not exist
	 */
	public static Path sequencesOf(Path backup) {
		return backup.resolveSibling(backup.getFileName() + "-sequences");
	}

	/**
	 * Set whether to replace an existing file. The old file remains until the new one is
	 * complete.
	 * @param replace whether to replace it; default {@code false}
	 * @return this
	 */
	public DatabaseBackup replaceExisting(boolean replace) {
		this.replacing = replace;
		return this;
	}

	/**
	 * Set whether to accept a leader that the voters do not confirm. The backup may then
	 * lack transactions of the last seconds. Needed if not enough voters can be reached
	 * from here.
	 * @param accept whether to accept it; default {@code false}
	 * @return this
	 */
	public DatabaseBackup acceptUnconfirmedLeader(boolean accept) {
		this.requireConfirmation = !accept;
		return this;
	}

	/**
	 * Run the backup.
	 * @param target the file to write; its directory must exist
	 * @return the result
	 * @throws FileAlreadyExistsException if the file exists and must not be replaced
	 * @throws io.github.dqlite4j.client.leader.NoLeaderException if no leader is found in
	 * time
	 * @throws IOException if the backup fails; partial files are deleted
	 */
	public BackupResult run(Path target) throws IOException {
		Path file = target.toAbsolutePath().normalize();
		Path sequencesFile = sequencesOf(file);
		check(file);
		check(sequencesFile);
		DatabaseName database = this.cluster.options().database();
		try (DatabaseDump dump = DatabaseDump.open(this.cluster, this.requireConfirmation,
				Deadline.after(this.cluster.options().leaderTimeout()));
				BackupFile main = new BackupFile(database, file, this.listener);
				BackupFile sequences = new BackupFile(database.ofSequences(), sequencesFile, this.listener)) {
			if (!main.fill(dump)) {
				throw new IOException("There is nothing to back up: the cluster has no database '" + database
						+ "', or it has no tables. Check the name.");
			}
			boolean withSequences = sequences.fill(dump);
			Path published = publish(main, file, withSequences ? sequences : null, sequencesFile);
			return new BackupResult(dump.node(), file, Files.size(file), published);
		}
	}

	/**
	 * Move the files to their final names. The database is renamed last: if it exists, so
	 * do its counters.
	 */
	private static @Nullable Path publish(BackupFile main, Path file, @Nullable BackupFile sequences,
			Path sequencesFile) throws IOException {
		if (sequences != null) {
			sequences.publish();
		}
		main.publish();
		if (sequences == null) {
			Files.deleteIfExists(sequencesFile);
		}
		// the rename is only durable once the directory is synced
		try (FileChannel directory = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
			directory.force(true);
		}
		return (sequences != null) ? sequencesFile : null;
	}

	private void check(Path file) throws IOException {
		if (!Files.isDirectory(file.getParent())) {
			throw new NoSuchFileException(file.getParent().toString(), null,
					"the directory of the backup does not exist");
		}
		if (!this.replacing && Files.exists(file)) {
			throw new FileAlreadyExistsException(file.toString(), null,
					"it already exists: choose another name or allow it to be replaced");
		}
	}

}
