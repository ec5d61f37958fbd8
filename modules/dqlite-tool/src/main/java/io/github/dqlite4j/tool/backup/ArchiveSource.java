package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.Moment;
import io.github.dqlite4j.node.internal.archive.Replayed;
import io.github.dqlite4j.node.internal.restore.RestoreSource;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;
import io.github.dqlite4j.tool.cli.internal.StoreOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options of {@code restore} that name a database at a moment of an archive.
 */
final class ArchiveSource {

	@Mixin
	private final StoreOptions store = new StoreOptions();

	@Option(names = "--archive", paramLabel = "URL", description = "Restore from this archive, in place of SOURCE.")
	private @Nullable String url;

	@Option(names = "--at", paramLabel = "TIME",
			description = "Moment of the archive, with its offset, such as 2026-11-21T14:30:00Z. Default: latest.")
	private @Nullable String time;

	@Option(names = "--entry", paramLabel = "NUMBER",
			description = "Last entry of the log to restore, in place of --at, if a clock was wrong.")
	private @Nullable Long entry;

	@Option(names = "--history", paramLabel = "ID",
			description = "History in the archive. Default: the newest that had begun at that moment, unless that is ambiguous.")
	private @Nullable String history;

	@Option(names = "--from", paramLabel = "NAME", description = "Database in the archive. Needed if it has several.")
	private @Nullable String database;

	@Option(names = "--to-file", paramLabel = "FILE",
			description = "Write the archive's database to a new SQLite file, as a backup. Needs no cluster.")
	private @Nullable Path file;

	/**
	 * Return whether the restore is from an archive.
	 * @param source the other source on the command line, or an empty text
	 * @throws CommandFailure if the options contradict each other
	 */
	boolean replaces(String source) {
		if (this.url == null
				&& Stream.<@Nullable Object>of(this.time, this.entry, this.history, this.database, this.file)
					.anyMatch(Objects::nonNull)) {
			throw usage("--at, --entry, --history, --from and --to-file need --archive URL");
		}
		if ((this.url == null) == source.isEmpty()) {
			throw usage(
					"give either SOURCE or --archive URL. To restore from an archive into a file, use --to-file FILE");
		}
		return this.url != null;
	}

	@Nullable Path file() {
		return this.file;
	}

	/**
	 * Write the database as a backup.
	 * @param target its main file, which must not exist
	 * @return the fields that tell which moment was reached
	 */
	Map<String, Object> backUp(Path target, Output output) throws IOException, SQLException {
		Moment moment = moment();
		Instant asked = moment.time();
		if (asked != null && asked.isAfter(Instant.now())) {
			output.err().println("Warning: " + asked + " is in the future. Check the offset of the time.");
		}
		ReplayedBackup.requireFree(target);
		Progress progress = new Progress(output.err(), output.isJson());
		try (ArchiveStore opened = this.store.open(Objects.requireNonNull(this.url));
				TemporaryDirectory work = new TemporaryDirectory(
						Files.createTempDirectory(target.resolveSibling(""), ".dqlite-"))) {
			Replayed replayed = new Archive(opened).replay(this.history, moment, work.path(),
					(done, total) -> progress.show("read archive", done, total, "bytes"));
			progress.clear();
			replayed.warnings().forEach((warning) -> output.err().println("Warning: " + warning));
			ReplayedBackup backup = new ReplayedBackup(replayed);
			String name = choose(backup.databases(), replayed.reached());
			progress.showTime("checksum " + name);
			backup.write(new DatabaseName(name), work.path(), target);
			Map<String, Object> origin = new LinkedHashMap<>();
			origin.put("from", name);
			origin.put("reached", replayed.reached().toString());
			origin.put("history", replayed.history());
			origin.put("entry", replayed.entry());
			return origin;
		}
		finally {
			progress.clear();
		}
	}

	private String choose(List<String> names, Instant reached) {
		String name = (this.database == null && names.size() == 1) ? names.get(0) : this.database;
		if (name == null || !names.contains(name)) {
			throw new CommandFailure("Nothing was restored. At " + reached + ", the databases with tables were " + names
					+ ((name != null) ? ", and not '" + name + "'" : "")
					+ ". Name one with --from, or choose another moment.");
		}
		return name;
	}

	private Moment moment() {
		if (this.entry != null && this.time != null) {
			throw usage("--at and --entry can't be combined: use one of them");
		}
		try {
			return (this.entry != null) ? Moment.entry(this.entry)
					: (this.time != null) ? RestoreSource.parseMoment(this.time) : Moment.LATEST;
		}
		catch (IllegalArgumentException ex) {
			throw usage(String.valueOf(ex.getMessage()));
		}
	}

	private static CommandFailure usage(String message) {
		return new CommandFailure(ExitStatus.USAGE, message, null);
	}

}
