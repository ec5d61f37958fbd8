package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BackupSeal;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.tool.cli.CommandFailure;
import org.jspecify.annotations.Nullable;

/**
 * Compares the files of a backup with their checksums, before a restore changes anything.
 *
 * @param withCounters whether the file with the counters of sequences is restored
 * @param withBranches whether the file with the branches is restored
 * @param lenient whether a difference is only a warning
 * @param warnings receives sentences for the user
 * @param sound receives each file that matches
 */
record Checksums(boolean withCounters, boolean withBranches, boolean lenient, Consumer<String> warnings,
		Consumer<CheckedFile> sound) {

	/**
	 * Compare the files that exist. Whether one may be missing depends on the content.
	 * @return whether the file has checksums, and all match
	 * @throws CommandFailure if one differs
	 */
	boolean verify(Path file) throws IOException {
		if (!Files.isRegularFile(file)) {
			return false;
		}
		if (BackupSeal.wasChanged(file)) {
			this.warnings.accept("The backup " + file + " was changed with SQLite, so it has no checksum any more.");
			return false;
		}
		BackupSeal seal;
		try {
			seal = BackupSeal.read(file);
			if (seal == null) {
				return false;
			}
			this.sound.accept(seal.verify(file));
		}
		catch (IOException ex) {
			return differs(ex, "Use another backup, or --no-check to restore it anyway.");
		}
		boolean counters = !this.withCounters
				|| verify(DatabaseBackup.sequencesOf(file), seal.sequences(), "--without-counters");
		boolean branches = !this.withBranches
				|| verify(DatabaseBackup.branchesOf(file), seal.branches(), "--without-branches");
		return counters && branches;
	}

	private boolean verify(Path part, @Nullable String checksum, String option) {
		try {
			if (Files.exists(part)) {
				Optional.ofNullable(BackupSeal.verifyPart(part, checksum)).ifPresent(this.sound);
			}
			return true;
		}
		catch (IOException ex) {
			return differs(ex, "Use the files of one sound backup, or " + option + " to restore without this one.");
		}
	}

	private boolean differs(IOException finding, String remedy) {
		if (!this.lenient) {
			throw new CommandFailure("Nothing was restored. " + finding.getMessage() + ". " + remedy);
		}
		this.warnings.accept(finding.getMessage() + ". It is restored because of --no-check.");
		return false;
	}

}
