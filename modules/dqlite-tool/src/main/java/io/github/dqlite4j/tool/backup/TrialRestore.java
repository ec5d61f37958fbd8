package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.Progress;

/**
 * Restores a backup into a scratch database before a restore deletes anything. Only the
 * cluster can tell whether it takes a file: its engine has other functions, collations
 * and modules than the tool's SQLite, and its own limits. The files are tried one after
 * the other, so the cluster needs room for the largest.
 */
final class TrialRestore {

	private final ConnectionOptions options;

	private final DatabaseName scratch;

	private final Progress progress;

	private final TargetEngines engines;

	/**
	 * Prepare a trial.
	 * @param options the database that is to be replaced
	 */
	TrialRestore(ConnectionOptions options, Progress progress, TargetEngines engines) {
		this.options = options;
		this.scratch = databaseFor(options.database());
		this.progress = progress;
		this.engines = engines;
	}

	/**
	 * Return the scratch database. It is named as a branch, so that all releases accept
	 * it and no scheduled backup takes it. It shares no sequences with the target, and
	 * stays the same, so that the next trial clears what an interrupted one has left.
	 */
	static DatabaseName databaseFor(DatabaseName target) {
		return new VersionDatabases(new DatabaseName("restore-trial-" + Integer.toHexString(target.value().hashCode())))
			.branch(0);
	}

	/**
	 * Try all files, and delete the result.
	 * @param sequences the statements that follow the copy of the main file
	 * @param parts the other files of the backup
	 */
	void run(SourceFile source, List<String> sequences, List<Path> parts) throws IOException, SQLException {
		run(source, sequences);
		for (Path file : parts) {
			try (SourceFile part = SourceFile.open(file)) {
				run(part, List.of());
			}
		}
	}

	private void run(SourceFile source, List<String> sequences) throws IOException, SQLException {
		try (Cleanup cleanup = this::clear; RestoreTarget target = RestoreTarget.of(this.options, this.scratch)) {
			target.begin("a trial");
			new DatabaseRestore(source, target, this.progress, "try", this.engines::requireTolerant)
				.run(this.engines::hasLargeTransactions);
			target.run(sequences);
		}
	}

	private void clear() throws IOException, SQLException {
		for (DatabaseName database : List.of(this.scratch, this.scratch.ofSequences())) {
			try (RestoreTarget target = RestoreTarget.of(this.options, database)) {
				DatabaseRestore.discard(target, "a trial");
			}
		}
	}

	private interface Cleanup extends AutoCloseable {

		@Override
		void close() throws IOException, SQLException;

	}

}
