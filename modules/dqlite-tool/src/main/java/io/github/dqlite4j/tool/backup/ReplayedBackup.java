package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BackupSeal;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.archive.Replayed;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * Turns the files of a replay into a backup, which is then restored like any other.
 */
final class ReplayedBackup {

	/** Where a database says in two bytes which kind of journal it has. */
	private static final int JOURNAL_OFFSET = 18;

	private final String cluster;

	/** The databases that have tables. */
	private final Map<String, CheckedFile> files = new TreeMap<>();

	ReplayedBackup(Replayed replayed) throws IOException, SQLException {
		this.cluster = replayed.history();
		for (Map.Entry<String, CheckedFile> each : replayed.files().entrySet()) {
			try (CheckedFile file = each.getValue()) {
				file.write(JOURNAL_OFFSET, new byte[] { 1, 1 }, 0, 2);
			}
			if (!texts(each.getValue(), "SELECT name FROM sqlite_schema LIMIT 1").isEmpty()) {
				this.files.put(each.getKey(), each.getValue());
			}
			else {
				// SQLite has read it without a check, and nothing reads it again
				each.getValue().verify();
			}
		}
	}

	static void requireFree(Path target) throws IOException {
		if (!Files.isDirectory(target.resolveSibling(""))) {
			throw new NoSuchFileException(target.toString(), null, "its directory does not exist");
		}
		for (Path file : List.of(target, DatabaseBackup.sequencesOf(target), DatabaseBackup.branchesOf(target))) {
			if (Files.exists(file)) {
				throw new FileAlreadyExistsException(file.toString(), null, "it already exists: choose another name");
			}
		}
	}

	/**
	 * Return the names of the applications' databases.
	 */
	List<String> databases() {
		return this.files.keySet().stream().filter((name) -> !name.startsWith(".")).toList();
	}

	/**
	 * Move a database to the files of a backup. The main one appears last.
	 */
	void write(DatabaseName database, Path work, Path target) throws IOException, SQLException {
		CheckedFile main = Objects.requireNonNull(this.files.get(database.value()));
		CheckedFile branches = texts(main, VersionDatabases.HAS_VERSIONS).isEmpty() ? null
				: CheckedFile.create(Files.createTempFile(work, "branches", ""));
		BackupSeal.mark(main);
		String pages = BranchArchive.checksumOf(main);
		if (branches != null) {
			branches(new VersionDatabases(database), main, pages).write(branches);
		}
		new BackupSeal(this.cluster, pages,
				publishPart(this.files.get(database.ofSequences().value()), DatabaseBackup.sequencesOf(target)),
				publishPart(branches, DatabaseBackup.branchesOf(target)))
			.appendTo(main);
		publish(main, target);
	}

	private BranchArchive branches(VersionDatabases names, CheckedFile main, String checksum)
			throws IOException, SQLException {
		CheckedFile registry = this.files.get(names.registry().value());
		SortedMap<Integer, CheckedFile> branches = new TreeMap<>();
		if (registry != null && !texts(registry, VersionDatabases.HAS_NUMBERS).isEmpty()) {
			for (String number : texts(registry, VersionDatabases.NUMBERS)) {
				CheckedFile branch = this.files.get(names.branch(Integer.parseInt(number)).value());
				if (branch != null) {
					branches.put(Integer.valueOf(number), branch);
				}
			}
		}
		return new BranchArchive(checksum, String.join("", texts(main, VersionDatabases.LAST_COMMIT)), registry,
				branches);
	}

	private static @Nullable String publishPart(@Nullable CheckedFile file, Path target) throws IOException {
		if (file == null) {
			return null;
		}
		String checksum = BranchArchive.checksumOf(file);
		publish(file, target);
		return checksum;
	}

	private static void publish(CheckedFile file, Path target) throws IOException {
		try (file) {
			file.force();
		}
		Files.move(file.path(), target);
	}

	private static List<String> texts(CheckedFile file, String sql) throws IOException, SQLException {
		List<String> texts = new ArrayList<>();
		try (SourceFile source = SourceFile.open(file.path());
				Statement statement = source.connection().createStatement();
				ResultSet rows = statement.executeQuery(sql)) {
			while (rows.next()) {
				texts.add(rows.getString(1));
			}
		}
		return texts;
	}

}
