package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.BackupResult;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.internal.CipherWarmUp;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code backup}: writes a database of a running cluster to a SQLite file.
 */
@Command(name = "backup", description = { "Back up a database to a SQLite file while it is in use.",
		"The backup contains all transactions acknowledged before the command started. The counters of sequences are"
				+ " written to FILE-sequences, and all branches and tags to FILE-branches.zip." })
public final class BackupCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "FILE", description = "The file to write.")
	private Path file = Path.of("");

	@Option(names = "--replace", description = "Replace an existing file when the backup is complete.")
	private boolean replace;

	@Option(names = "--no-check", description = "Do not run PRAGMA integrity_check on the backup.")
	private boolean unchecked;

	@Option(names = "--accept-unconfirmed-leader",
			description = "Skip the check that more than half of the voters confirm the leader. Use it if they can't be"
					+ " reached. The backup may then miss the last seconds.")
	private boolean unconfirmed;

	@Override
	public Integer call() throws IOException {
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		ConnectionOptions options = this.cluster.connectionOptions();
		CipherWarmUp.startFor(options);
		BackupResult result;
		try {
			result = new DatabaseBackup(new Cluster(options), listener(progress)).replaceExisting(this.replace)
				.acceptUnconfirmedLeader(this.unconfirmed)
				.run(this.file);
		}
		finally {
			progress.clear();
		}
		if (!isWhole(options)) {
			this.output.err()
				.println("Warning: The options branch and at have no effect on a backup. " + result.file()
						+ " is the main branch as it is now, and the others are in the file next to it.");
		}
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("file", result.file().toString());
		row.put("bytes", result.size());
		if (this.output.isJson()) {
			// scripts read the field; the engine now merges its log before it sends a
			// copy
			row.put("pages_from_log", 0);
		}
		row.put("sequences", (result.sequences() != null) ? result.sequences().toString() : null);
		row.put("branches", (result.branches() != null) ? result.branches().toString() : null);
		row.put("node", result.node().toString());
		row.put("checked", !this.unchecked);
		this.output.row(row);
		return ExitStatus.OK;
	}

	/**
	 * Return whether options name a database, and not a part of it.
	 */
	public static boolean isWhole(ConnectionOptions options) {
		DataVersion version = options.dataVersion();
		return version == null || version.at() == null && (version.branch() == null || version.branch().equals("main"));
	}

	private BackupListener listener(Progress progress) {
		return new BackupListener() {

			@Override
			public void progress(String name, long written, long length) {
				progress.show("backup " + name, written, length, "bytes");
			}

			@Override
			public void complete(DatabaseName database, Path copy) throws IOException {
				if (!BackupCommand.this.unchecked) {
					check(database, copy, progress);
				}
				progress.showTime("checksum " + database);
			}

		};
	}

	private void check(DatabaseName database, Path copy, Progress progress) throws IOException {
		progress.showTime("check " + database);
		try (SourceFile file = SourceFile.open(copy)) {
			FileCheck check = file.checkBackup();
			if (!check.damage().isEmpty()) {
				throw new IOException("The backup of database '" + database + "' is damaged and was deleted: "
						+ check.damage() + ". Use --no-check to keep it.");
			}
			if (file.isUnfinishedRestore()) {
				throw new IOException(
						"A restore of database '" + database + "' was not finished, so the backup was deleted."
								+ " Run the restore again, or use --no-check to keep the backup.");
			}
			progress.clear();
			check.warnings().forEach((warning) -> this.output.err().println("Warning: " + warning));
		}
		catch (SQLException ex) {
			throw new IOException("The backup of database '" + database + "' can't be read: " + ex.getMessage(), ex);
		}
	}

}
