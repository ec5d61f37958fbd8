package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.CommandFailure;

/**
 * Replaces the branches and tags of a database with those of a backup. They are in
 * databases of their own, which are restored while the main one is marked as unfinished.
 */
final class BranchesRestore {

	private final ConnectionOptions options;

	private final VersionDatabases names;

	/**
	 * The files by the databases that they are restored to, the registry last.
	 */
	private final Map<DatabaseName, Path> files = new LinkedHashMap<>();

	private final List<CheckedFile> unpacked = new ArrayList<>();

	BranchesRestore(ConnectionOptions options) {
		this.options = options;
		this.names = new VersionDatabases(options.database());
	}

	static boolean isRegistry(SourceFile source) throws SQLException {
		return source.number("SELECT EXISTS (" + VersionDatabases.IS_REGISTRY + ")") != 0;
	}

	/**
	 * Unpack the branches and tags of a backup.
	 * @param source the file with the main branch
	 * @param directory an empty directory
	 * @param unchecked whether to skip the check that it was written for this file
	 */
	void unpack(SourceFile source, Path directory, boolean unchecked) throws IOException, SQLException {
		Path file = DatabaseBackup.branchesOf(source.path());
		BranchArchive archive;
		try {
			archive = BranchArchive.unpack(file, directory);
		}
		catch (IOException ex) {
			throw new IOException("Nothing was restored. " + ex.getMessage()
					+ ". To restore only the main branch, use --without-branches.", ex);
		}
		if (!unchecked && !belongsTo(archive, source)) {
			throw new CommandFailure("Nothing was restored: the file " + file + " belongs to another backup than "
					+ source.path() + ". Use the files of one backup, or --without-branches to restore only the"
					+ " main branch.");
		}
		archive.branches().forEach((number, branch) -> add(this.names.branch(number), branch));
		if (archive.registry() != null) {
			add(this.names.registry(), archive.registry());
		}
	}

	private void add(DatabaseName database, CheckedFile file) {
		this.files.put(database, file.path());
		this.unpacked.add(file);
	}

	List<CheckedFile> unpacked() {
		return List.copyOf(this.unpacked);
	}

	private static boolean belongsTo(BranchArchive archive, SourceFile source) throws IOException, SQLException {
		return archive.checksum().equals(BranchArchive.checksumOf(CheckedFile.of(source.path()))) || source
			.number("SELECT (" + VersionDatabases.LAST_COMMIT + ") IS " + Quoting.literal(archive.lastCommit())) != 0;
	}

	/**
	 * Restore the counters of the sequences under their names. The definitions that name
	 * them are part of the history and of each branch, and must stay as they are.
	 */
	void includeCounters(SourceFile source) {
		Path counters = DatabaseBackup.sequencesOf(source.path());
		if (Files.exists(counters)) {
			this.files.put(this.options.database().ofSequences(), counters);
		}
	}

	List<Path> files() {
		return List.copyOf(this.files.values());
	}

	/**
	 * Return what the cluster has now.
	 */
	Counts count() throws IOException, SQLException {
		if (this.options.database().isReserved()) {
			return new Counts(0, 0);
		}
		try (RestoreTarget registry = open(this.names.registry())) {
			List<String> tables = registry.names("table");
			return new Counts(tables.contains("branch") ? registry.number("SELECT count(name) FROM branch") : 0,
					tables.contains("tag") ? registry.number("SELECT count(*) FROM tag") : 0);
		}
	}

	/**
	 * Delete the branches and tags that the cluster has, and restore those of the backup.
	 * @param name the name of the backup
	 * @param copy copies one file
	 */
	void run(String name, Copy copy) throws IOException, SQLException {
		if (!this.options.database().isReserved()) {
			clear(name);
		}
		for (Map.Entry<DatabaseName, Path> each : this.files.entrySet()) {
			try (SourceFile source = SourceFile.open(each.getValue()); RestoreTarget target = open(each.getKey())) {
				target.begin(name);
				copy.run(source, target);
				target.finish();
			}
		}
	}

	/**
	 * The registry comes last, so that the next attempt finds the remaining branches.
	 */
	private void clear(String name) throws IOException, SQLException {
		try (RestoreTarget registry = open(this.names.registry())) {
			if (!registry.texts(VersionDatabases.HAS_NUMBERS).isEmpty()) {
				for (String number : registry.texts(VersionDatabases.NUMBERS)) {
					try (RestoreTarget branch = open(this.names.branch(Integer.parseInt(number)))) {
						DatabaseRestore.discard(branch, name);
					}
				}
			}
			DatabaseRestore.discard(registry, name);
		}
	}

	private RestoreTarget open(DatabaseName database) {
		return RestoreTarget.of(this.options, database);
	}

	/**
	 * The number of branches besides the main one, and of tags.
	 */
	record Counts(long branches, long tags) {

	}

	/**
	 * Copies a file into a database that is marked as unfinished.
	 */
	@FunctionalInterface
	interface Copy {

		void run(SourceFile source, RestoreTarget target) throws SQLException;

	}

}
