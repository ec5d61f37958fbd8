package io.github.dqlite4j.node.internal.restore;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BackupSeal;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.archive.AmbiguousRestoreException;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.JoinNotice;
import io.github.dqlite4j.node.internal.archive.Moment;
import io.github.dqlite4j.node.internal.archive.Origin;
import io.github.dqlite4j.node.internal.archive.Replayed;
import io.github.dqlite4j.node.internal.archive.UnreachableMomentException;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides with which data a node founds a cluster: none, a moment of the archive, or
 * backups. The engine only starts once the working directory of a restore is gone. So a
 * founder that still has it has never run, and begins again.
 */
public final class FirstData {

	private static final Logger logger = LoggerFactory.getLogger(FirstData.class);

	private static final String WORK = "restoring";

	private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

	private final RestoreSource source;

	private final @Nullable ArchiveStore store;

	private final boolean isReadOnly;

	private final DataDirectory directory;

	private Deadline silence = Deadline.within(LOG_INTERVAL);

	/**
	 * Read the settings of a node. Changes nothing.
	 * @param restore the setting, which may be empty
	 * @param store the store of the archive, or {@code null}
	 * @param isReadOnly whether the archive is that of another cluster
	 * @param directory the data directory
	 * @throws NodeStartException if the setting can't be used, also if it is not needed
	 * yet
	 */
	public FirstData(String restore, @Nullable ArchiveStore store, boolean isReadOnly, DataDirectory directory)
			throws NodeStartException {
		try {
			this.source = RestoreSource.parse(restore);
		}
		catch (IllegalArgumentException ex) {
			throw new NodeStartException(Reason.NOT_RESTORED, ex.getMessage() + ".", "Correct the setting.", ex);
		}
		if (this.source.moment() != null && store == null) {
			throw new NodeStartException(Reason.NOT_RESTORED,
					"The setting restore is " + restore + ", but the node has no archive.",
					"Set archive to its URL, or restore to a backup file.");
		}
		this.store = store;
		this.isReadOnly = isReadOnly;
		this.directory = directory;
	}

	/**
	 * Return whether a founder has more to do than to start the engine.
	 */
	public boolean isConfigured() {
		return this.store != null || this.source.isSet();
	}

	/**
	 * Remove what an interrupted restore has left.
	 * @throws NodeStartException if the directory can't be changed
	 */
	public static void discardUnfinished(DataDirectory directory) throws NodeStartException {
		if (Files.notExists(directory.path().resolve(WORK))) {
			return;
		}
		NodeIdentity identity = directory.readIdentity();
		try {
			if (identity != null && identity.id() == NodeIdentity.FOUNDER
					&& identity.state() == NodeIdentity.State.CREATED) {
				for (Path file : directory.engineFiles()) {
					Files.delete(file);
				}
				delete(directory.path().resolve(WORK));
			}
		}
		catch (IOException ex) {
			throw DataDirectory.notWritable(directory.path(), ex);
		}
	}

	/**
	 * Give the data to a founder, whose identity is on disk and whose engine has no
	 * files.
	 * @param hasJoin whether its settings name the members
	 * @return whether data was restored
	 * @throws NodeStartException if no cluster must be founded
	 */
	public boolean found(NodeIdentity founder, boolean hasJoin) throws NodeStartException {
		if ((this.store != null && !(this.isReadOnly && this.source.isSet())) ? beginsEmpty(this.store, hasJoin)
				: !this.source.isSet()) {
			return false;
		}
		Moment moment = this.source.moment();
		try {
			Path work = Files.createDirectory(this.directory.path().resolve(WORK),
					OwnerOnly.directory(this.directory.path()));
			Replayed replayed = (moment != null) ? replay(moment, work) : null;
			Seed.write(this.directory.path(), founder.id(), founder.address(),
					(replayed != null) ? replayed.files() : unpack(work),
					(bytes) -> logProgress("Writing the restored data to {}: {} bytes", this.directory.path(), bytes));
			if (this.store != null && !this.isReadOnly) {
				recordOrigin(this.store, replayed, work);
			}
			delete(work);
			return true;
		}
		catch (IOException ex) {
			discardUnfinished(this.directory);
			throw new NodeStartException(Reason.NOT_RESTORED,
					"Nothing was restored, and no cluster was founded. " + sentence(ex), remedy(ex), ex);
		}
	}

	private String remedy(IOException failure) {
		if (this.source.moment() == null) {
			return "Set restore to the main file of a sound backup, to latest, or to a time such as 2026-11-21T14:30:00Z.";
		}
		if (failure instanceof AmbiguousRestoreException) {
			return "Give all nodes that setting, and set it back to latest once the cluster runs.";
		}
		return (failure instanceof UnreachableMomentException)
				? "Set restore to a time that can be reached. 'dqlite archive' lists them."
				: "Check the store and the free space in " + this.directory.path() + ", and start again.";
	}

	private void recordOrigin(ArchiveStore archive, @Nullable Replayed replayed, Path work) throws IOException {
		String history = String.valueOf(new ClusterFile(this.directory.path()).identity());
		if (this.source.isFixed()) {
			new RestoreRecord(archive, this.source).write(history, work);
		}
		Origin.noteRestore(archive, history, replayed, Moment.LATEST.equals(this.source.moment()),
				Files.createTempFile(work, "note", ""), this.directory.path());
	}

	private boolean beginsEmpty(ArchiveStore archive, boolean hasJoin) throws NodeStartException {
		List<String> histories;
		boolean needsJoin;
		Optional<String> earlier;
		try {
			histories = new Archive(archive).historyIds();
			earlier = new RestoreRecord(archive, this.source).findAmong(histories, this.directory.path());
			needsJoin = !hasJoin && !histories.isEmpty() && JoinNotice.isIn(archive,
					Objects.requireNonNullElse(this.source.history(), histories.get(histories.size() - 1)));
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.ARCHIVE_NOT_USABLE,
					"The data directory " + this.directory.path() + " has no data, and the archive " + archive
							+ " can't be read. It may have the data of a lost cluster, so no cluster was founded. "
							+ sentence(ex),
					"Start again when the store can be read. Create the directory or bucket of a new archive yourself.",
					ex);
		}
		if (!histories.isEmpty() && !this.source.isSet()) {
			throw new NodeStartException(Reason.NOT_RESTORED,
					"The data directory " + this.directory.path() + " has no data, but the archive " + archive
							+ " has that of the cluster " + histories.get(histories.size() - 1)
							+ ". No cluster was founded, and the archive is unchanged.",
					"If a data directory still exists, mount its volume, or name its node in join. If all are lost, set restore"
							+ " (--restore) to latest or to a time. To begin without data, set archive to another URL.");
		}
		if (earlier.isPresent()) {
			throw new NodeStartException(Reason.NOT_RESTORED,
					"The cluster " + earlier.get() + " in the archive " + archive + " has already started from "
							+ this.source
							+ ". Another start from there would lack all later commits, so nothing was restored.",
					"Set restore to latest. To go back once more, name a time that differs by a microsecond, or move the backup.");
		}
		if (needsJoin) {
			throw new NodeStartException(Reason.JOIN_FAILED, "The cluster in the archive " + archive
					+ " has several members, which may still have"
					+ " their data, but this node has no addresses to join. Nothing was restored, and no cluster was founded.",
					"Set join to the addresses of all members. If the others are gone for good, set address, and join to that address alone."
							+ " Add the new members to join before you start them.");
		}
		if (histories.isEmpty() && this.source.isSet() && !this.source.isFixed()) {
			throw new NodeStartException(Reason.NOT_RESTORED,
					"The setting restore is latest, but the archive " + archive + " is empty. No cluster was founded.",
					"Check the URL, and that its volume is mounted. To begin without data, remove restore for this start.");
		}
		return !this.source.isSet();
	}

	private Replayed replay(Moment moment, Path work) throws IOException {
		ArchiveStore store = Objects.requireNonNull(this.store);
		Replayed replayed = new Archive(store).replay(this.source.history(), moment, work,
				(done, total) -> logProgress("Restoring from {}: {} of {} bytes", store, done, total));
		replayed.warnings().forEach((warning) -> logger.warn("{}", warning));
		logger.warn(
				"The new dqlite cluster starts from the archive {}, with the databases {} as they were at {} (entry {} of the history {})",
				this.store, replayed.databases().keySet().stream().filter((name) -> !name.startsWith(".")).toList(),
				replayed.reached(), replayed.entry(), replayed.history());
		return replayed;
	}

	private void logProgress(String format, Object... values) {
		if (this.silence.isOver()) {
			this.silence = Deadline.within(LOG_INTERVAL);
			logger.info(format, values);
		}
	}

	private Map<String, CheckedFile> unpack(Path work) throws IOException {
		Map<String, CheckedFile> files = new LinkedHashMap<>();
		for (Map.Entry<DatabaseName, Path> backup : this.source.backups().entrySet()) {
			Path file = backup.getValue().toAbsolutePath();
			BackupSeal seal = sealOf(file);
			files.put(backup.getKey().value(), seal.verify(file));
			CheckedFile sequences = BackupSeal.verifyPart(DatabaseBackup.sequencesOf(file), seal.sequences());
			if (sequences != null) {
				files.put(backup.getKey().ofSequences().value(), sequences);
			}
			if (BackupSeal.verifyPart(DatabaseBackup.branchesOf(file), seal.branches()) != null) {
				VersionDatabases names = new VersionDatabases(backup.getKey());
				BranchArchive branches = BranchArchive.unpack(DatabaseBackup.branchesOf(file),
						Files.createTempDirectory(work, "branches"));
				branches.branches().forEach((number, branch) -> files.put(names.branch(number).value(), branch));
				CheckedFile registry = branches.registry();
				if (registry != null) {
					files.put(names.registry().value(), registry);
				}
			}
		}
		logger.warn("The new dqlite cluster starts from the backups {}", this.source.backups());
		return files;
	}

	/**
	 * The pages go to the engine as they are, so only a checksum can vouch for them.
	 */
	private static BackupSeal sealOf(Path file) throws IOException {
		if (!Files.isRegularFile(file)) {
			throw new IOException("There is no file " + file);
		}
		BackupSeal seal = BackupSeal.read(file);
		if (seal == null) {
			throw new IOException(
					"The file " + file + " is no backup with a checksum. Older backups, changed ones and other"
							+ " SQLite files need 'dqlite restore', which checks their content");
		}
		return seal;
	}

	/**
	 * Say that the setting has no effect, since the node has data or joins a cluster.
	 */
	public void logUnused() {
		if (this.source.isSet() && !this.source.isFixed()) {
			logger.info("The dqlite node in {} restores nothing: it has data, or gets it from its cluster",
					this.directory.path());
		}
		else if (this.source.isSet()) {
			logger.warn(
					"The dqlite node in {} restores nothing: it has data, or gets it from its cluster. Remove the setting restore"
							+ " once the cluster runs, or set it to latest: it still names {}.",
					this.directory.path(), this.source);
		}
	}

	private static String sentence(IOException ex) {
		String text = (ex instanceof FileSystemException || ex.getMessage() == null) ? ex.toString() : ex.getMessage();
		return text.endsWith(".") ? text : text + ".";
	}

	private static void delete(Path tree) throws IOException {
		try (Stream<Path> files = Files.walk(tree)) {
			for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
				Files.delete(file);
			}
		}
	}

}
