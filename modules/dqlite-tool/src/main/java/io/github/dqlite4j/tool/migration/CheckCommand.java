package io.github.dqlite4j.tool.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code check}: lists necessary changes in SQL scripts for another database.
 */
@Command(name = "check",
		description = { "Check SQL scripts that were written for another database.",
				"Runs them in a new, empty database, and lists what fails with the reason and the replacement."
						+ " SQL in the code of the application is not checked." })
public final class CheckCommand implements Callable<Integer> {

	private static final Pattern NUMBER = Pattern.compile("\\d+");

	@Mixin
	private final Output output = new Output();

	@Parameters(arity = "1..*", paramLabel = "PATH",
			description = "Scripts, or directories whose *.sql files run in the order of Flyway.")
	private List<Path> paths = new ArrayList<>();

	@Override
	public Integer call() throws IOException, SQLException {
		List<Path> scripts = new ArrayList<>();
		for (Path path : this.paths) {
			scripts.addAll(Files.isDirectory(path) ? scriptsIn(path) : List.of(path));
		}
		ScriptCheck check;
		try (TemporaryDirectory data = TemporaryDirectory.create();
				DevelopmentNode node = DevelopmentNode.start(data.path());
				Connection connection = connect(node)) {
			check = new ScriptCheck(connection);
			for (Path script : scripts) {
				check.run(script.toString(), Files.readString(script));
			}
		}
		if (this.output.isJson()) {
			this.output.rows(check.problems());
		}
		else {
			check.problems()
				.forEach((problem) -> this.output.say(problem.get("script") + ":" + problem.get("line") + ": "
						+ problem.get("sql") + "\n    " + problem.get("problem")));
		}
		if (!check.problems().isEmpty()) {
			throw new CommandFailure("Problems found: " + check.problems().size()
					+ ". Correct them and check again, because some may hide others.");
		}
		this.output.say("No problems found. Scripts: " + scripts.size());
		return ExitStatus.OK;
	}

	private static Connection connect(DevelopmentNode node) throws SQLException {
		DqliteDataSource dataSource = new DqliteDataSource();
		dataSource.setUrl("jdbc:dqlite://" + node.address() + "/check");
		return dataSource.getConnection();
	}

	private static List<Path> scriptsIn(Path directory) throws IOException {
		try (Stream<Path> files = Files.walk(directory)) {
			List<Path> scripts = files.filter((file) -> file.toString().endsWith(".sql"))
				.sorted(Comparator.comparing((file) -> order(file.getFileName().toString())))
				.toList();
			if (scripts.isEmpty()) {
				throw new CommandFailure(ExitStatus.USAGE, "The directory " + directory + " has no *.sql files", null);
			}
			return scripts;
		}
	}

	/**
	 * Return a text that sorts like the version, with repeatable scripts last:
	 * {@code V1__a}, {@code V1_1__b}, {@code V2__c}, {@code V10__d}, {@code R__e}.
	 */
	static String order(String name) {
		String version = name.replace("__", " ").replace('_', '.');
		return (name.startsWith("R__") ? "~" : "") + NUMBER.matcher(version)
			.replaceAll((number) -> "0".repeat(Math.max(0, 20 - number.group().length())) + number.group());
	}

}
