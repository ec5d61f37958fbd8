package io.github.dqlite4j.tool.internal.export;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BackupSeal;
import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;
import io.github.dqlite4j.tool.backup.BackupCommand;
import io.github.dqlite4j.tool.backup.SourceFile;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.FailureReporter;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.internal.CipherWarmUp;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code export}: writes the data of a database as a script for psql.
 */
@Command(name = "export", description = { "Write the rows and sequences of a database as a file for PostgreSQL's psql.",
		"The file has one consistent state. Run the application's migrations on PostgreSQL, and then: psql -X -f FILE" })
public final class ExportCommand implements Callable<Integer> {

	static final String REFUSAL = "Nothing was exported: ";

	private static final int ATTEMPTS = 3;

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "FILE", description = "The file to write.")
	private Path file = Path.of("");

	@Option(names = "--backup", paramLabel = "FILE", description = "Read this backup instead of a cluster.")
	private @Nullable Path backup;

	@Option(names = "--replace", description = "Replace an existing file when the export is complete.")
	private boolean replace;

	@Option(names = "--exclude", paramLabel = "NAME,...", description = "Leave out these tables and sequences.")
	private List<String> excluded = new ArrayList<>();

	@Option(names = "--time-zone", paramLabel = "ZONE",
			description = "The application's time zone, if timestamptz columns have local timestamps.")
	private @Nullable ZoneId zone;

	@Option(names = "--accept-unconfirmed-leader",
			description = "Go on if the voters can't be reached. The export may then miss the last seconds.")
	private boolean unconfirmed;

	@Override
	public Integer call() throws IOException {
		if (this.backup != null && this.cluster.isGiven()) {
			throw new CommandFailure(ExitStatus.USAGE,
					"--backup can't be combined with --nodes, --url or --database: name one source", null);
		}
		if (this.file.toString().equals("-")) {
			throw new CommandFailure(ExitStatus.USAGE,
					"an export can't be written to standard output: name a file, such as app.sql", null);
		}
		Path target = this.file.toAbsolutePath();
		requireFree(target);
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		// only its owner can read such a file
		Path partial = Files.createTempFile(target.getParent(), ".dqlite-export-", ".partial");
		partial.toFile().deleteOnExit();
		try (TemporaryDirectory directory = TemporaryDirectory.create();
				SourceFile source = SourceFile
					.open((this.backup != null) ? this.backup : backUp(directory.path(), progress), REFUSAL)) {
			verify(source, progress);
			PsqlScript script = new PsqlScript(source, SettingText.entries(this.excluded), this.zone);
			try (FileOutputStream bytes = new FileOutputStream(partial.toFile())) {
				CopyText text = new CopyText(bytes);
				script.write(text, progress);
				progress.showTime("write " + target.getFileName());
				text.flush();
				bytes.getFD().sync();
			}
			requireFree(target);
			Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
			progress.clear();
			report(target, script.summary());
			return ExitStatus.OK;
		}
		catch (IOException | SQLException ex) {
			throw new CommandFailure(FailureReporter.statusOf(ex), REFUSAL + FailureReporter.describe(ex), ex);
		}
		finally {
			progress.clear();
			Files.deleteIfExists(partial);
		}
	}

	private void requireFree(Path target) throws IOException {
		if (!Files.exists(target)) {
			if (!Files.isDirectory(target.resolveSibling(""))) {
				throw new CommandFailure(REFUSAL + "the directory of " + target + " does not exist. Create it first.");
			}
		}
		else if (!Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
			throw new CommandFailure(
					REFUSAL + target + " is a directory, link or device. Name a file, such as app.sql.");
		}
		else if (SourceFile.isDatabase(target)) {
			throw new CommandFailure(REFUSAL + target
					+ " is a database. To read it, write --backup before it, and name another file for the export.");
		}
		else if (!this.replace) {
			throw new CommandFailure(REFUSAL + target + " already exists. Choose another name, or use --replace.");
		}
	}

	/**
	 * Take a backup, and begin again if the leader is lost meanwhile.
	 */
	private Path backUp(Path directory, Progress progress) throws IOException {
		ConnectionOptions options = this.cluster.connectionOptions();
		if (!BackupCommand.isWhole(options)) {
			throw new CommandFailure(ExitStatus.USAGE,
					"an export has the main branch as it is now: remove the options branch and at, and merge what you need",
					null);
		}
		CipherWarmUp.startFor(options);
		BackupListener listener = new BackupListener() {

			@Override
			public void progress(String name, long written, long length) {
				progress.show("read " + name, written, length, "bytes");
			}

			@Override
			public void complete(DatabaseName database, Path copy) {
				progress.showTime("checksum " + database);
			}

		};
		for (int attempt = 1;; attempt++) {
			try {
				return new DatabaseBackup(new Cluster(options), listener).acceptUnconfirmedLeader(this.unconfirmed)
					.run(directory.resolve("copy.db"))
					.file();
			}
			catch (IOException ex) {
				if (attempt == ATTEMPTS || ex instanceof NoLeaderException) {
					throw ex;
				}
			}
		}
	}

	private void verify(SourceFile source, Progress progress) throws IOException, SQLException {
		progress.clear();
		Path path = source.path();
		boolean changed = BackupSeal.wasChanged(path);
		if (changed) {
			this.output.err().println("Warning: " + path + " was changed with SQLite, so it has no checksum any more.");
		}
		progress.showTime("check the backup");
		BackupSeal seal = changed ? null : BackupSeal.read(path);
		if (seal != null) {
			seal.verify(path);
			if (Files.exists(DatabaseBackup.sequencesOf(path))) {
				BackupSeal.verifyPart(DatabaseBackup.sequencesOf(path), seal.sequences());
			}
		}
		List<String> damage = (Files.size(path) % source.number("PRAGMA page_size") != 0)
				? List.of("it ends within a page") : FileCheck.quick(source.connection()).damage();
		if (!damage.isEmpty()) {
			throw new IOException(path + " is damaged: " + damage + ". Use another backup.");
		}
		if (source.isUnfinishedRestore()) {
			throw new IOException("a restore of this database was not finished. Run the restore again.");
		}
	}

	private void report(Path target, PsqlScript.Summary summary) {
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("file", target.toString());
		row.put("tables", summary.tables());
		row.put("rows", summary.rows());
		row.put("sequences", summary.sequences());
		if (this.output.isJson()) {
			row.put("not_exported", summary.omissions());
		}
		this.output.row(row);
		summary.omissions()
			.forEach((omission) -> this.output.err().println("Not exported: " + Output.printable(omission)));
	}

}
