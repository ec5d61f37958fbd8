package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;
import io.github.dqlite4j.tool.cli.internal.CipherWarmUp;
import io.github.dqlite4j.tool.cli.internal.ScriptFile;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code restore}: copies a SQLite file into a database of the cluster.
 */
@Command(name = "restore", aliases = "import", description = {
		"Copy a SQLite file, such as a backup, another database, or a moment of an archive into a database of the cluster.",
		"The database must be empty unless --force is given. Stop all other writers first. If the command is"
				+ " interrupted, the database is marked as unfinished: run the command again.",
		"With --missing-rows, only deleted rows are copied, and the database can stay in use." })
public final class RestoreCommand implements Callable<Integer> {

	/**
	 * Allows large rows.
	 */
	private static final String MAX_MESSAGE_SIZE = "1073741824";

	/**
	 * None, since an index takes as long as its table is large. The driver still notices
	 * when the leader is replaced.
	 */
	private static final String READ_TIMEOUT = "0";

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Mixin
	private final ArchiveSource archive = new ArchiveSource();

	/** The moment that was taken from an archive, for the report. */
	private final Map<String, Object> origin = new LinkedHashMap<>();

	/**
	 * Whether the file is the tool's own copy, whose checksum says nothing of the source.
	 */
	private boolean staged;

	/** The files of the backup that have matched a checksum. */
	private final List<CheckedFile> soundFiles = new ArrayList<>();

	@Parameters(paramLabel = "SOURCE", arity = "0..1",
			description = "The SQLite file, a plain dump of pg_dump, or the JDBC URL of another database.")
	private String source = "";

	@Option(names = "--driver", paramLabel = "FILE", description = "Jar with the JDBC driver of the other database.")
	private @Nullable Path driver;

	@Option(names = "--encoding", paramLabel = "NAME", description = ScriptFile.ENCODING)
	private @Nullable Charset encoding;

	@Option(names = "--mysql", description = ScriptFile.MYSQL)
	private boolean mysql;

	@Option(names = "--keep-history",
			description = "Also copy the table flyway_schema_history of the other database, to go on with the same scripts.")
	private boolean keepsHistory;

	@Option(names = "--force",
			description = "Delete everything in the database, with its branches and tags, after a trial has shown"
					+ " that the file can be restored.")
	private boolean force;

	@Option(names = "--no-trial",
			description = "Delete without the trial, for nodes that have no room for a second copy of the database.")
	private boolean withoutTrial;

	@Option(names = "--no-check",
			description = "Do not check the indexes of the file, and restore it also if it is damaged or fails"
					+ " its checksum.")
	private boolean unchecked;

	@Option(names = "--convert-dates",
			description = "Convert dates that are milliseconds, as SQLite's JDBC driver stores them, or texts in another spelling.")
	private boolean convertDates;

	@Option(names = "--without-counters",
			description = "Restore sequences without FILE-sequences. Each must be restarted manually.")
	private boolean withoutCounters;

	@Option(names = "--without-branches",
			description = "Restore only the main branch, without FILE-branches.zip: no other branches and no tags.")
	private boolean withoutBranches;

	@Option(names = "--missing-rows", paramLabel = "TABLE,...",
			description = "Only insert the rows of these tables whose keys the database lacks, to undo a DELETE. Can be run again.")
	private List<String> incompleteTables = new ArrayList<>();

	@Override
	public Integer call() throws IOException, SQLException {
		boolean fromArchive = this.archive.replaces(this.source);
		if (onlyMissingRows() && (this.force || this.convertDates || this.archive.file() != null
				|| SettingText.entries(this.incompleteTables).isEmpty())) {
			throw new CommandFailure(ExitStatus.USAGE,
					"--missing-rows needs the names of tables, and can't be combined with --force, --convert-dates or --to-file",
					null);
		}
		if (this.archive.file() != null) {
			return writeFile(this.archive.file().toAbsolutePath());
		}
		if (!BackupCommand.isWhole(this.cluster.connectionOptions())) {
			throw new CommandFailure(ExitStatus.USAGE,
					(onlyMissingRows() ? "--missing-rows restores to the main branch"
							: "a restore replaces the whole database with all its branches")
							+ ": remove the options branch and at",
					null);
		}
		ConnectionOptions options = this.cluster.connectionOptions()
			.withoutDataVersion()
			.toBuilder()
			.set(OptionKey.MAX_MESSAGE_SIZE, MAX_MESSAGE_SIZE)
			.set(OptionKey.READ_TIMEOUT, READ_TIMEOUT)
			.verbatim(false)
			.build();
		CipherWarmUp.startFor(options);
		if (fromArchive) {
			return restoreArchive(options);
		}
		boolean url = this.source.startsWith("jdbc:");
		String name = url ? ForeignDatabase.withoutParameters(this.source)
				: Path.of(this.source).toAbsolutePath().toString();
		if (!url && !Dump.isOne(Path.of(this.source))) {
			return restore(options, Path.of(this.source), name);
		}
		if (!url) {
			checkDump(Path.of(this.source));
		}
		try (TemporaryDirectory directory = TemporaryDirectory.create()) {
			boolean verbatim = !url && Dump.isForSqlite(Path.of(this.source), this.encoding, this.mysql,
					this.cluster.connectionOptions().verbatim());
			this.staged = true;
			Staged staged = stage(directory.path(), options.toBuilder().verbatim(verbatim).build(), url);
			int status = restore(options, staged.file(), name);
			staged.omissions().forEach((omission) -> this.output.err().println("Not copied: " + omission));
			return status;
		}
	}

	private void checkDump(Path file) throws IOException {
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		progress.showTime("check " + file.getFileName());
		try {
			Dump.requireComplete(file, this.encoding, this.mysql);
		}
		finally {
			progress.clear();
		}
	}

	private int writeFile(Path file) throws IOException, SQLException {
		if (this.cluster.isGiven() || this.force || this.withoutBranches || this.withoutCounters || this.convertDates) {
			throw new CommandFailure(ExitStatus.USAGE,
					"--to-file writes a whole database to a new file: name the database with --from,"
							+ " and remove the options for restoring into a cluster",
					null);
		}
		this.origin.put("file", file.toString());
		this.origin.putAll(this.archive.backUp(file, this.output));
		this.output.row(this.origin);
		return ExitStatus.OK;
	}

	private int restoreArchive(ConnectionOptions options) throws IOException, SQLException {
		// reading the archive can take long, so a refusal comes first
		try (RestoreTarget target = RestoreTarget.of(options, options.database())) {
			if (target.unfinished() == null && !onlyMissingRows()) {
				replaces(target, new BranchesRestore(options), options);
			}
		}
		try (TemporaryDirectory directory = TemporaryDirectory.create()) {
			Path file = directory.path().resolve("archived.db");
			this.origin.putAll(this.archive.backUp(file, this.output));
			return restore(options, file, "the archive at " + this.origin.get("reached"));
		}
	}

	/**
	 * Fill a database from another one or from a dump, and back it up into a directory.
	 */
	private Staged stage(Path directory, ConnectionOptions options, boolean url) throws IOException, SQLException {
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		try (TemporaryDirectory data = TemporaryDirectory.create();
				RestoreTarget target = RestoreTarget.of(options, options.database());
				Staging staging = new Staging(data.path(), options, target.hasForms())) {
			List<String> omissions = List.of();
			try (Connection connection = staging.connect()) {
				if (url) {
					try (ForeignDatabase database = ForeignDatabase.open(this.source, this.driver)) {
						omissions = DatabaseConversion.run(ForeignSchema.of(database.connection(), this.keepsHistory),
								connection, progress);
					}
				}
				else {
					Dump.load(Path.of(this.source), this.encoding, this.mysql, connection, progress);
				}
			}
			progress.showTime("copy the translated data");
			return new Staged(staging.backUp(directory), omissions);
		}
		finally {
			progress.clear();
		}
	}

	private boolean onlyMissingRows() {
		return !this.incompleteTables.isEmpty();
	}

	private int restoreMissingRows(ConnectionOptions options, Path file, String name) throws IOException, SQLException {
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		boolean verified = verify(file, false, false, progress);
		try (SourceFile source = SourceFile.open(file);
				RestoreTarget target = RestoreTarget.of(options, options.database())) {
			requireBackup(source, options.database());
			check(source, new TargetEngines(new Cluster(options), this.cluster.timeout()), verified, progress);
			List<Map<String, Object>> report = new MissingRows(source, target, progress, this::warn)
				.run(SettingText.entries(this.incompleteTables));
			target.clearEvents();
			verifyAgain(progress);
			report.forEach((line) -> line.putAll(this.origin));
			this.output.rows(report);
			return ExitStatus.OK;
		}
		catch (CheckedFile.DamagedException ex) {
			throw new CommandFailure(ExitStatus.FAILED,
					ex.getMessage() + ". The rows that were inserted may be wrong: compare them with a sound backup.",
					ex);
		}
		catch (SQLiteException ex) {
			throw RestoreFailures.unreadable(name, ex);
		}
	}

	private int restore(ConnectionOptions options, Path file, String name) throws IOException, SQLException {
		if (onlyMissingRows()) {
			return restoreMissingRows(options, file, name);
		}
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		boolean verified = verify(file, !this.withoutCounters, !this.withoutBranches, progress);
		try (SourceFile source = SourceFile.open(file);
				TemporaryDirectory unpacked = TemporaryDirectory.create();
				RestoreTarget target = RestoreTarget.of(options, options.database())) {
			TargetEngines engines = new TargetEngines(new Cluster(options), this.cluster.timeout());
			requireBackup(source, options.database());
			target.requireEngineFor(source);
			check(source, engines, verified, progress);
			if (this.convertDates) {
				source.convertDates();
			}
			List<String> sequences = new ArrayList<>(restarts(source, source));
			int counters = sequences.size();
			BranchesRestore branches = new BranchesRestore(options);
			if (source.hasVersions()) {
				findBranches(source, target, branches, unpacked.path(), engines, verified, progress);
				sequences.clear();
			}
			boolean replaces = replaces(target, branches, options);
			RestoreFailures failures = new RestoreFailures(name, options.database(), replaces);
			if (replaces && !this.withoutTrial) {
				failures.inTrial(
						() -> new TrialRestore(options, progress, engines).run(source, sequences, branches.files()));
			}
			failures.whileWriting(() -> {
				target.begin(name);
				branches.run(name, (part, database) -> copy(part, database, progress, engines));
				RestoreResult result = copy(source, target, progress, engines);
				target.run(sequences);
				BranchesRestore.Counts restored = branches.count();
				verifyAgain(progress);
				target.finish();
				progress.clear();
				report(options, result, counters, restored, verified);
			});
			return ExitStatus.OK;
		}
		catch (SQLiteException ex) {
			throw RestoreFailures.unreadable(name, ex);
		}
		finally {
			progress.clear();
		}
	}

	private RestoreResult copy(SourceFile source, RestoreTarget target, Progress progress, TargetEngines engines)
			throws SQLException {
		return new DatabaseRestore(source, target, progress, "restore", (violation) -> {
			engines.requireTolerant(violation);
			progress.clear();
			warn(violation + " They are restored as they are.");
		}).run(engines::hasLargeTransactions);
	}

	private List<String> restarts(SourceFile part, SourceFile backup) throws IOException, SQLException {
		return this.withoutCounters ? List.of()
				: SequencesRestore.statements(part, DatabaseBackup.sequencesOf(backup.path()));
	}

	/**
	 * Find and check all other files of a backup with versions, before anything is
	 * changed.
	 */
	private void findBranches(SourceFile source, RestoreTarget target, BranchesRestore branches, Path directory,
			TargetEngines engines, boolean verified, Progress progress) throws IOException, SQLException {
		Path archive = DatabaseBackup.branchesOf(source.path());
		if (!this.withoutBranches && Files.exists(archive)) {
			progress.showTime("unpack " + archive.getFileName());
			branches.unpack(source, directory, this.unchecked || verified);
			this.soundFiles.addAll(branches.unpacked());
			progress.clear();
		}
		else if (!this.withoutBranches && source.hasVersions() && source.hasTable(VersionDatabases.FORMAT_TABLE)) {
			throw new CommandFailure("Nothing was restored: " + source.path() + " has versions, but the file with its"
					+ " branches and tags, " + archive + ", is missing. To restore only the main branch, use"
					+ " --without-branches.");
		}
		else if (!this.withoutBranches) {
			warn("There is no file " + archive + ", so only the main branch is restored, without tags."
					+ " Backups of earlier releases do not have this file.");
		}
		if (!this.withoutCounters) {
			branches.includeCounters(source);
		}
		for (Path file : branches.files()) {
			try (SourceFile part = SourceFile.open(file)) {
				target.requireEngineFor(part);
				check(part, engines, verified, progress);
				restarts(part, source);
			}
		}
	}

	/**
	 * Refuse files that pass SQLite's checks although no backup looks like them. SQLite
	 * takes an empty file for an empty database, and fills a last page that is cut off
	 * with zeros.
	 */
	private void requireBackup(SourceFile source, DatabaseName database) throws IOException, SQLException {
		String refusal = "Nothing was restored: the file " + source.path();
		long size = Files.size(source.path());
		if (source.number("SELECT count(*) FROM sqlite_schema WHERE name <> '" + EventTable.NAME
				+ "' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'") == 0) {
			throw new CommandFailure(refusal + " has " + size + " bytes and no tables, so it can't be a backup."
					+ " Check the name, and whether it was copied completely.");
		}
		if (!this.unchecked && size % source.number("PRAGMA page_size") != 0) {
			throw new CommandFailure(refusal + " is damaged: its " + size + " bytes end within a page."
					+ " Copy it again, or use --no-check to restore it anyway.");
		}
		if (!database.isReserved() && SequencesRestore.hasOnlyCounters(source)) {
			throw new CommandFailure(refusal + " has only the counters of a backup's sequences."
					+ " Name the file without -sequences; the restore finds this one next to it.");
		}
		if (!database.isReserved() && BranchesRestore.isRegistry(source)) {
			throw new CommandFailure(refusal + " has only the names of a backup's branches and tags."
					+ " Name the main file of the backup; the restore finds FILE-branches.zip next to it.");
		}
	}

	private boolean verify(Path file, boolean withCounters, boolean withBranches, Progress progress)
			throws IOException {
		progress.showTime("checksum " + file.getFileName());
		try {
			return new Checksums(withCounters, withBranches, this.unchecked, (warning) -> {
				progress.clear();
				warn(warning);
			}, this.soundFiles::add).verify(file);
		}
		finally {
			progress.clear();
		}
	}

	/**
	 * SQLite reads the files without a check, long after they were compared.
	 */
	private void verifyAgain(Progress progress) throws IOException {
		for (CheckedFile file : this.soundFiles) {
			progress.showTime("checksum " + file.path().getFileName());
			file.verify();
		}
		progress.clear();
	}

	/**
	 * Run SQLite's check.
	 * @param verified whether the file has matched its checksum, and so is no database
	 * that another program has in use
	 */
	private void check(SourceFile source, TargetEngines engines, boolean verified, Progress progress)
			throws SQLException {
		if (source.isUnfinishedRestore()) {
			throw new CommandFailure("The file " + source.path() + " is a backup of an unfinished restore."
					+ " Restore the original file instead.");
		}
		progress.showTime("check " + source.path().getFileName());
		FileCheck check;
		try {
			check = this.unchecked ? FileCheck.quick(source.connection())
					: verified ? source.checkBackup() : FileCheck.full(source.connection());
		}
		finally {
			progress.clear();
		}
		if (!this.unchecked && !check.damage().isEmpty()) {
			throw new CommandFailure("The file " + source.path() + " is damaged, nothing was restored: "
					+ check.damage() + ". Use --no-check to restore it anyway.");
		}
		if (!check.rowFindings().isEmpty()) {
			engines.requireTolerant(
					"Nothing was restored. SQLite's check objects to rows of the file: " + check.rowFindings() + ".");
		}
		check.warnings().forEach(this::warn);
	}

	private void warn(String sentence) {
		this.output.err().println("Warning: " + sentence);
	}

	/**
	 * Return whether the restore deletes anything.
	 * @throws CommandFailure if it may not
	 */
	private boolean replaces(RestoreTarget target, BranchesRestore branches, ConnectionOptions options)
			throws IOException, SQLException {
		String unfinished = target.unfinished();
		if (unfinished != null) {
			this.output.say("A previous restore of " + unfinished + " was not finished: starting again.");
			return true;
		}
		int objects = target.names("%").size();
		if (objects > 0 && !this.force) {
			throw new CommandFailure("The database '" + options.database() + "' is not empty: it contains " + objects
					+ " tables, indexes, views and triggers. Back it up, then use --force to delete them.");
		}
		BranchesRestore.Counts present = branches.count();
		if (present.branches() + present.tags() > 0 && !this.force) {
			throw new CommandFailure("The database '" + options.database() + "' is not empty: it has "
					+ present.branches() + " branches and " + present.tags() + " tags. Use --force to delete them.");
		}
		return objects + present.branches() + present.tags() > 0;
	}

	private void report(ConnectionOptions options, RestoreResult result, int sequences, BranchesRestore.Counts versions,
			boolean verified) {
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("database", options.database().value());
		row.putAll(this.origin);
		row.put("tables", result.tables());
		row.put("rows", result.rows());
		row.put("indexes_views_triggers", result.objects());
		row.put("sequences", sequences);
		row.put("branches", versions.branches());
		row.put("tags", versions.tags());
		row.put("foreign_key_violations", result.violations());
		row.put("checksum_verified", verified && !this.staged);
		this.output.row(row);
	}

	/**
	 * The backup of a {@link Staging} database, and what is left out of it.
	 */
	private record Staged(Path file, List<String> omissions) {

	}

}
