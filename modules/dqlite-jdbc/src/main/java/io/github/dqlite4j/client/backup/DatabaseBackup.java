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
import io.github.dqlite4j.client.backup.internal.BackupSeal;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * Backs up a database of a running cluster to a plain SQLite file. The backup contains
 * every transaction that was acknowledged before it began, and no partial ones (see
 * {@link DatabaseDump}). It needs 64 KB of memory for each GB.
 * <p>
 * The counters of sequences are copied after the database to a second file. They may be
 * ahead of the rows, which skips numbers, but never behind, which would repeat them.
 * <p>
 * If the database has versions, the file is its main branch. All other branches and the
 * tags are written to a third file, as they were at the same instant. Writers of the main
 * branch never wait. Those of other branches wait if they write during the backup.
 * <p>
 * The first file ends with the checksums of all three, which SQLite ignores.
 */
public final class DatabaseBackup {

	/**
	 * How often the main branch is requested, if other branches or tags keep changing.
	 */
	private static final int ATTEMPTS = 20;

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
	 * Return the file with the tags of a backup, and all branches except the main one.
	 * @param backup the backup of the database
	 * @return the file next to it, which only exists if the database has versions
	 */
	public static Path branchesOf(Path backup) {
		return backup.resolveSibling(backup.getFileName() + "-branches.zip");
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
		if (this.cluster.isReader()) {
			throw new IOException(
					"permission denied: a reader can't take a backup. Connect with the secret of the cluster.");
		}
		Path file = target.toAbsolutePath().normalize();
		check(file);
		check(sequencesOf(file));
		check(branchesOf(file));
		DatabaseName database = this.cluster.options().database();
		try (BranchCopies branches = new BranchCopies(this.cluster.options(), branchesOf(file), this.listener);
				BackupFile main = new BackupFile(database, file, this.listener);
				BackupFile sequences = new BackupFile(database.ofSequences(), sequencesOf(file), this.listener);
				BackupFile archive = new BackupFile(database, branchesOf(file), this.listener)) {
			Sender sender = receive(main, branches, sequences);
			if (!main.complete()) {
				throw new IOException("There is nothing to back up: the cluster has no database '" + database
						+ "', or it has no tables. Check the name.");
			}
			boolean withSequences = sequences.complete();
			BackupSeal.mark(main.content());
			String pages = BranchArchive.checksumOf(main.content());
			if (branches.isVersioned()) {
				branches.write(pages, archive.content());
			}
			new BackupSeal(sender.cluster(), pages,
					withSequences ? BranchArchive.checksumOf(sequences.content()) : null,
					branches.isVersioned() ? BranchArchive.checksumOf(archive.content()) : null)
				.appendTo(main.content());
			main.force();
			sequences.force();
			archive.force();
			// another process may have taken the name meanwhile
			check(file);
			publish(file, main, withSequences ? sequences : null, branches.isVersioned() ? archive : null);
			return new BackupResult(sender.node(), file, Files.size(file), withSequences ? sequencesOf(file) : null,
					branches.isVersioned() ? branchesOf(file) : null);
		}
	}

	/**
	 * Receive all databases.
	 * @return the leader that has sent them
	 */
	private Sender receive(BackupFile main, BranchCopies branches, BackupFile sequences) throws IOException {
		for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
			try (DatabaseDump dump = DatabaseDump.open(this.cluster, this.requireConfirmation,
					Deadline.after(this.cluster.options().leaderTimeout()))) {
				branches.lock(attempt > 2);
				branches.update(dump);
				if (main.receive(dump, branches::confirm)) {
					sequences.receive(dump, () -> true);
					return new Sender(dump.node(), dump.cluster().orElse(null));
				}
			}
		}
		throw new IOException("No backup was written, because branches or tags of the database '"
				+ this.cluster.options().database() + "' have changed during each of " + ATTEMPTS
				+ " attempts. Run it again when fewer long transactions use the branches.");
	}

	/**
	 * Move the files to their final names. The database is renamed last: if it exists, so
	 * do its counters and branches.
	 */
	private static void publish(Path file, BackupFile main, @Nullable BackupFile sequences,
			@Nullable BackupFile branches) throws IOException {
		if (sequences != null) {
			sequences.publish();
		}
		if (branches != null) {
			branches.publish();
		}
		main.publish();
		if (sequences == null) {
			Files.deleteIfExists(sequencesOf(file));
		}
		if (branches == null) {
			Files.deleteIfExists(branchesOf(file));
		}
		// the rename is only durable once the directory is synced
		try (FileChannel directory = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
			directory.force(true);
		}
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

	/**
	 * The leader that has sent a backup, and the identity of its cluster if it has one.
	 */
	private record Sender(NodeAddress node, @Nullable String cluster) {

	}

}
