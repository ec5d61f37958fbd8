package io.github.dqlite4j.tool.internal.convert;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.tool.backup.BackupCommand;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.FailureReporter;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * {@code convert}: gives the columns and definitions of earlier releases today's forms.
 */
@Command(name = "convert",
		description = { "Show what a conversion of the columns and definitions of earlier releases would change.",
				"With --apply, convert them in one transaction for each branch. Other writers wait meanwhile."
						+ " Nothing is changed if keys would collide, or if a row would be refused." })
public final class ConvertCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Mixin
	private final TimeOptions times = new TimeOptions();

	@Parameters(paramLabel = "URL", arity = "0..1",
			description = "The JDBC URL of the database. Default: the database of --url or --nodes.")
	private @Nullable String url;

	@Option(names = "--apply", description = "Convert the database. Take a backup first.")
	private boolean apply;

	@Option(names = "--rows", paramLabel = "NUMBER",
			description = "Rows to show for each change and obstacle (default ${DEFAULT-VALUE}).")
	private int rows = 5;

	@Override
	public Integer call() throws IOException, SQLException {
		ConnectionOptions options = options();
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		try {
			Map<Target, Survey> surveys = survey(Target.allOf(options), progress);
			progress.clear();
			this.times.requireKnownColumns();
			report(surveys);
			requireNoObstacles(surveys.values());
			surveys.values().removeIf((survey) -> survey.changes().isEmpty());
			for (Target target : surveys.keySet()) {
				target.requireNoOpenMerge();
			}
			if (surveys.isEmpty()) {
				this.output.say("There is nothing to convert.");
			}
			else if (this.apply) {
				convert(surveys, progress);
			}
			else {
				this.output.say("Nothing was changed. Take a backup, and add --apply to convert the database.");
			}
			return ExitStatus.OK;
		}
		finally {
			progress.clear();
		}
	}

	private ConnectionOptions options() {
		if (this.rows < 0) {
			throw new CommandFailure(ExitStatus.USAGE, "--rows is " + this.rows + ": use 0 or more", null);
		}
		ConnectionOptions given = (this.url != null) ? this.cluster.connectionOptions(this.url)
				: this.cluster.connectionOptions();
		if (!BackupCommand.isWhole(given)) {
			throw new CommandFailure(ExitStatus.USAGE,
					"a conversion takes the whole database with all its branches: remove the options branch and at",
					null);
		}
		return given.withoutDataVersion()
			.toBuilder()
			// a row may be larger than the default limit, and a table takes as long as it
			// is large
			.set(OptionKey.MAX_MESSAGE_SIZE, "1073741824")
			.set(OptionKey.READ_TIMEOUT, "0")
			.verbatim(false)
			.build();
	}

	private Map<Target, Survey> survey(List<Target> targets, Progress progress) throws IOException, SQLException {
		Map<Target, Survey> surveys = new LinkedHashMap<>();
		try (Rehearsal rehearsal = Rehearsal.start()) {
			for (Target target : targets) {
				try (Connection connection = target.connectToRead()) {
					progress.showTime("read the schema");
					Statements database = new Statements(connection);
					surveys.put(target,
							Survey.of(database,
									rehearsal.plan(database,
											new OldColumns(target.options().codePointOrder(), this.times, database)),
									this.rows, progress));
				}
			}
		}
		return surveys;
	}

	private void report(Map<Target, Survey> surveys) {
		List<Map<String, @Nullable Object>> json = new ArrayList<>();
		surveys.forEach((target, survey) -> {
			List<Finding> findings = Stream.of(survey.changes(), survey.kept(), survey.obstacles())
				.flatMap(List::stream)
				.toList();
			if (target.branch() != null && !findings.isEmpty()) {
				this.output.say("Branch " + Output.printable(target.branch()) + ":");
			}
			for (Finding finding : findings) {
				finding.lines().forEach((line) -> this.output.say(Output.printable(line)));
				Map<String, @Nullable Object> row = finding.json();
				row.put("summary", finding.summary());
				row.put("branch", target.branch());
				json.add(row);
			}
		});
		if (this.output.isJson()) {
			this.output.rows(json);
		}
	}

	private static void requireNoObstacles(Collection<Survey> surveys) {
		long obstacles = surveys.stream().flatMap((survey) -> survey.obstacles().stream()).count();
		if (obstacles > 0) {
			throw new CommandFailure("Nothing was changed. Obstacles found: " + obstacles
					+ ". Remove them and run the command again, because some may hide others.");
		}
	}

	private void convert(Map<Target, Survey> surveys, Progress progress) throws SQLException {
		List<String> converted = new ArrayList<>();
		for (Map.Entry<Target, Survey> each : surveys.entrySet()) {
			String name = each.getKey().name();
			try (Connection connection = each.getKey().connectToWrite()) {
				new Conversion(connection, each.getValue(), progress).run();
			}
			catch (SQLException ex) {
				throw failure(name, converted, ex);
			}
			converted.add(name);
			progress.clear();
			this.output.say("Converted " + Output.printable(name) + ".");
		}
	}

	private static CommandFailure failure(String name, List<String> converted, SQLException ex) {
		int status = FailureReporter.statusOf(ex);
		String outcome = (status == ExitStatus.UNKNOWN_OUTCOME)
				? "It is not known whether " + name + " was converted, but it was converted whole or not at all"
				: "Nothing was changed in " + name;
		// the exit code for a missing leader says that nothing was done
		return new CommandFailure(
				(status == ExitStatus.UNREACHABLE && !converted.isEmpty()) ? ExitStatus.FAILED : status,
				outcome + ": " + FailureReporter.describe(ex) + ". "
						+ (converted.isEmpty() ? "" : "Converted before that: " + String.join(", ", converted) + ". ")
						+ "Run the command again, which finds what is left.",
				ex);
	}

}
