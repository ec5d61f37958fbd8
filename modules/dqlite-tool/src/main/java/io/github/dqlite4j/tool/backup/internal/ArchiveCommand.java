package io.github.dqlite4j.tool.backup.internal;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.History;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.internal.StoreOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code archive}: lists and verifies an archive.
 */
@Command(name = "archive",
		description = { "List the times that an archive can restore. Needs no cluster, and changes nothing.",
				"Exit code 1 if it has nothing to restore, or if --verify finds a fault." })
public final class ArchiveCommand implements Callable<Integer> {

	@Mixin
	private final StoreOptions options = new StoreOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "URL", description = "The archive, such as file:/mnt/archive or s3://bucket/folder.")
	private String url = "";

	@Option(names = "--verify", description = "Also read all objects, and report those that are damaged or missing.")
	private boolean verifies;

	@Option(names = "--history", paramLabel = "ID", description = "Only this history.")
	private @Nullable String history;

	@Override
	public Integer call() throws IOException {
		try (ArchiveStore store = this.options.open(this.url)) {
			Archive archive = new Archive(store);
			List<History> histories = archive.histories()
				.stream()
				.filter((each) -> this.history == null || this.history.equals(each.id()))
				.toList();
			List<Map<String, Object>> rows = histories.stream()
				.flatMap((each) -> each.spans().stream().map((span) -> row(each, span)))
				.toList();
			this.output.rows(rows);
			int faults = 0;
			for (History each : histories) {
				this.output.say(String.format(Locale.ROOT,
						"The history %s (%s) has %,d objects of %,d bytes, and %d recorded gaps.", each.id(),
						archive.origin(each.id()), each.objects(), each.bytes(), each.gaps()));
				List<String> found = this.verifies ? verify(archive, each.id()) : each.faults();
				found.forEach(this.output.err()::println);
				faults += found.size();
			}
			if (faults > 0) {
				throw new CommandFailure("The archive " + store + " is damaged (faults: " + faults
						+ "). If the cluster runs, delete any damaged objects: after its next commit, it replaces"
						+ " the missing ones that the latest moment needs.");
			}
			if (rows.isEmpty()) {
				throw new CommandFailure("There is nothing to restore in " + store
						+ ((this.history != null) ? " for the history '" + this.history + "'" : "")
						+ ". Check the URL, and the log of the leader.");
			}
			if (this.verifies) {
				this.output.say("All objects are sound.");
			}
			return ExitStatus.OK;
		}
	}

	private List<String> verify(Archive archive, String id) throws IOException {
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		try {
			return archive.verify(id, (done, total) -> progress.show("verify " + id, done, total, "bytes"));
		}
		finally {
			progress.clear();
		}
	}

	private static Map<String, Object> row(History history, History.Span span) {
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("history", history.id());
		row.put("from", span.from().toString());
		row.put("to", span.to().toString());
		row.put("first_entry", span.firstEntry());
		row.put("last_entry", span.lastEntry());
		return row;
	}

}
