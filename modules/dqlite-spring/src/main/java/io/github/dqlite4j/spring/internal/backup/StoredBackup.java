package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BackupSeal;
import org.jspecify.annotations.Nullable;

/**
 * A file that has the name of a scheduled backup.
 *
 * @param file the file
 * @param database the database in its name
 * @param time the time in its name
 * @param seal its checksums and origin, or {@code null} if it has none that can be read
 */
public record StoredBackup(Path file, String database, Instant time, @Nullable BackupSeal seal) {

	static StoredBackup read(Path file, String database, Instant time) {
		try {
			return new StoredBackup(file, database, time, BackupSeal.read(file));
		}
		catch (IOException ex) {
			// of unknown origin, so it neither counts nor is deleted
			return new StoredBackup(file, database, time, null);
		}
	}

	/**
	 * Return the identity of its cluster, or {@code null} if that is unknown.
	 */
	public @Nullable String cluster() {
		return (this.seal != null) ? this.seal.cluster() : null;
	}

	/**
	 * Return whether all its files exist and match their checksums.
	 */
	boolean isWhole() {
		if (this.seal == null) {
			return false;
		}
		try {
			this.seal.verify(this.file);
			BackupSeal.verifyPart(DatabaseBackup.sequencesOf(this.file), this.seal.sequences());
			BackupSeal.verifyPart(DatabaseBackup.branchesOf(this.file), this.seal.branches());
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Return a value that changes when one of its files is written or deleted.
	 */
	String stamp() {
		return this.file + stamp(this.file) + stamp(DatabaseBackup.sequencesOf(this.file))
				+ stamp(DatabaseBackup.branchesOf(this.file));
	}

	private static String stamp(Path file) {
		return " " + file.toFile().length() + " " + file.toFile().lastModified();
	}

	/**
	 * Delete the database first, so that it never exists without its other files.
	 */
	void delete() throws IOException {
		Files.deleteIfExists(this.file);
		Files.deleteIfExists(DatabaseBackup.sequencesOf(this.file));
		Files.deleteIfExists(DatabaseBackup.branchesOf(this.file));
	}

}
