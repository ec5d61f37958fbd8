package io.github.dqlite4j.tool.migration;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteJDBCLoader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.sqlite.SchemaFunctions;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.node.internal.libraries.NativeDependency;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;
import io.github.dqlite4j.tool.cli.internal.ScriptFile;
import io.github.dqlite4j.tool.internal.convert.Plan;
import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * {@code check}: lists necessary changes in SQL scripts for another database, or in the
 * data of an existing one.
 */
@Command(name = "check",
		description = { "Check SQL scripts that were written for another database, or the data of an existing one.",
				"Runs scripts in a new, empty database, and lists what fails with the reason and the replacement."
						+ " Notes name the statements that stop the writers of a table, or all writers."
						+ " SQL in the code of the application is not checked.",
				"Of a database, lists values that do not fit their columns or that queries may miss, and views"
						+ " whose answer may change. Nothing is changed." })
public final class CheckCommand implements Callable<Integer> {

	private static final Pattern NUMBER = Pattern.compile("\\d+");

	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^{}]*)}");

	/**
	 * Scripts that undo a migration, which Flyway does not run when it migrates.
	 */
	private static final Pattern UNDO = Pattern.compile("U\\d[\\d._]*__.*");

	private static final byte[] SQLITE_HEADER = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(arity = "0..*", paramLabel = "SOURCE",
			description = "Scripts, or directories whose *.sql files run in the order of Flyway. Or one database: a"
					+ " JDBC URL, or a SQLite file such as a backup. Default: the database of --url or --nodes.")
	private List<String> sources = new ArrayList<>();

	@Option(names = "--rows", paramLabel = "NUMBER",
			description = "Rows to show for each problem of a column (default ${DEFAULT-VALUE}).")
	private int rows = 5;

	@Option(names = "--encoding", paramLabel = "NAME", description = ScriptFile.ENCODING)
	private @Nullable Charset encoding;

	@Option(names = "--mysql", description = ScriptFile.MYSQL)
	private boolean mysql;

	@Option(names = "--schema", paramLabel = "NAME", description = "The default schema of Flyway.")
	private @Nullable String schema;

	@Option(names = "--placeholder", paramLabel = "NAME=VALUE",
			description = "The value of a placeholder of Flyway. Can be repeated.")
	private Map<String, String> placeholders = new LinkedHashMap<>();

	@Option(names = "--classpath", paramLabel = "PATH",
			description = "The executable jar or the class path of an application with Liquibase."
					+ " SOURCE is then a change log, and --placeholder gives its parameters.")
	private @Nullable String classPath;

	@Spec
	private CommandSpec spec = CommandSpec.create();

	@Override
	public Integer call() throws IOException, SQLException {
		if (this.rows < 0) {
			throw usage("--rows is " + this.rows + ": use 0 or more");
		}
		ParseResult given = this.spec.commandLine().getParseResult();
		boolean named = given.hasMatchedOption("--url") || given.hasMatchedOption("--nodes");
		if (named && !this.sources.isEmpty()) {
			throw usage("SOURCE can't be combined with --url or --nodes: check one at a time");
		}
		if (this.classPath != null) {
			return checkChangeLog(this.classPath);
		}
		if (this.sources.isEmpty()) {
			return checkDatabase(this.cluster.connectionOptions());
		}
		for (String source : this.sources) {
			boolean url = source.startsWith("jdbc:");
			if (url || isSqliteFile(Path.of(source))) {
				if (this.sources.size() > 1) {
					throw usage("A database can't be checked together with other sources: check one at a time");
				}
				return url ? checkDatabase(this.cluster.connectionOptions(source)) : checkFile(Path.of(source));
			}
			if (ChangeLogCheck.FILE_NAME.matcher(source).matches()) {
				throw usage(source + " is a change log, which needs the Liquibase of your application:"
						+ " add --classpath with its executable jar or its class path");
			}
		}
		return checkScripts();
	}

	private static CommandFailure usage(String message) {
		return new CommandFailure(ExitStatus.USAGE, message, null);
	}

	private static boolean isSqliteFile(Path path) throws IOException {
		if (!Files.isRegularFile(path)) {
			return false;
		}
		try (InputStream in = Files.newInputStream(path)) {
			return Arrays.equals(in.readNBytes(SQLITE_HEADER.length), SQLITE_HEADER);
		}
	}

	private int checkDatabase(ConnectionOptions options) throws IOException, SQLException {
		// a row may be larger than the default limit
		ConnectionOptions large = options.toBuilder().set(OptionKey.MAX_MESSAGE_SIZE, "1073741824").build();
		try (Connection connection = new DqliteDataSource(large).getConnection()) {
			return checkData(connection, connection.unwrap(CatalogConnection.class).allHaveForms());
		}
	}

	private int checkFile(Path file) throws IOException, SQLException {
		NativeDependency.SQLITE_JDBC.load(file.toAbsolutePath().getParent(), SQLiteJDBCLoader::initialize);
		try (Connection connection = SchemaFunctions.openFile(file)) {
			return checkData(connection, true);
		}
	}

	/**
	 * Check the rows and views.
	 * @param convertible whether {@code convert} can work on this database or on its copy
	 */
	private int checkData(Connection connection, boolean convertible) throws IOException, SQLException {
		DataCheck check = new DataCheck(connection, this.rows);
		Progress progress = new Progress(this.output.err(), this.output.isJson());
		List<Finding> findings;
		try {
			findings = check.run(progress);
		}
		finally {
			progress.clear();
		}
		if (check.isEmpty()) {
			// a node opens a database of any name
			throw new CommandFailure("The database has no tables, so nothing was checked. Is its name right?");
		}
		if (this.output.isJson()) {
			this.output.rows(findings.stream().map(Finding::json).toList());
		}
		findings.forEach((finding) -> finding.lines().forEach((line) -> this.output.say(Output.printable(line))));
		String note = convertible ? conversionNote(connection) : null;
		if (note != null) {
			note(Output.printable(note));
		}
		if (findings.stream().anyMatch((finding) -> finding.count() > 0)) {
			throw new CommandFailure("Problems found: " + findings.stream().mapToLong(Finding::count).sum() + ". "
					+ check.extent() + ". Nothing was changed.");
		}
		this.output.say("No problems found. " + check.extent());
		return ExitStatus.OK;
	}

	/**
	 * Old columns are no problem, because they read and are written as before.
	 */
	private static @Nullable String conversionNote(Connection connection) throws IOException {
		try {
			List<String> tables = Plan.oldTables(connection);
			return tables.isEmpty() ? null : "Note: 'dqlite convert' shows the columns and definitions of "
					+ String.join(", ", tables) + " that have the forms of an earlier release, and converts them.";
		}
		catch (SQLException ex) {
			return "Note: it is not known whether 'dqlite convert' would change anything. " + ex.getMessage();
		}
	}

	/**
	 * Programs take each row of the JSON for a problem.
	 */
	private void note(String text) {
		if (this.output.isJson()) {
			this.output.err().println(text);
		}
		else {
			this.output.say(text);
		}
	}

	private int checkScripts() throws IOException, SQLException {
		List<Path> scripts = new ArrayList<>();
		for (String source : this.sources) {
			Path path = Path.of(source);
			scripts.addAll(Files.isDirectory(path) ? scriptsIn(path) : List.of(path));
		}
		startAtBaseline(scripts);
		List<Map<String, Object>> problems;
		try (TemporaryDirectory data = TemporaryDirectory.create();
				DevelopmentNode node = DevelopmentNode.start(data.path());
				Connection connection = connect(node)) {
			ScriptCheck check = new ScriptCheck(connection, this.schema);
			for (Path script : scripts) {
				check.run(script.toString(), read(script), this.mysql);
			}
			problems = check.finish();
			check.notes().forEach(this::note);
		}
		return report(problems, (problem) -> problem.get("line") + ": " + problem.get("sql"),
				"Scripts: " + scripts.size());
	}

	private int checkChangeLog(String classPath) throws IOException, SQLException {
		if (this.sources.size() != 1) {
			throw usage("--classpath needs one change log as SOURCE");
		}
		try (TemporaryDirectory data = TemporaryDirectory.create();
				DevelopmentNode node = DevelopmentNode.start(data.path());
				Connection connection = connect(node)) {
			return report(new ChangeLogCheck(classPath, this.placeholders).run(this.sources.get(0), connection),
					(problem) -> " " + problem.get("subject"), "Change log: " + this.sources.get(0));
		}
	}

	private int report(List<Map<String, Object>> problems, Function<Map<String, Object>, String> place, String extent) {
		if (this.output.isJson()) {
			this.output.rows(problems);
		}
		else {
			problems.forEach((problem) -> this.output
				.say(problem.get("script") + ":" + place.apply(problem) + "\n    " + problem.get("problem")));
		}
		if (!problems.isEmpty()) {
			throw new CommandFailure("Problems found: " + problems.size()
					+ ". Correct them and check again, because some may hide others.");
		}
		this.output.say("No problems found. " + extent);
		return ExitStatus.OK;
	}

	/**
	 * Return a script with the placeholders replaced whose values are known.
	 */
	private String read(Path script) throws IOException {
		StringWriter text = new StringWriter();
		try (ScriptFile file = ScriptFile.open(script, this.encoding)) {
			file.transferTo(text);
		}
		catch (ScriptFile.NotTextException ex) {
			throw new CommandFailure(ExitStatus.FAILED,
					ex.getMessage() + ". Flyway refuses it too, unless spring.flyway.encoding names the same encoding",
					ex);
		}
		Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		values.put("flyway:defaultSchema", (this.schema != null) ? this.schema : "main");
		values.put("flyway:table", "flyway_schema_history");
		values.put("flyway:timestamp", "2000-01-01 00:00:00");
		values.putAll(this.placeholders);
		return PLACEHOLDER.matcher(text.toString())
			.replaceAll((found) -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
	}

	/**
	 * The options are checked, but not passed on: they are meant for a cluster.
	 */
	private Connection connect(DevelopmentNode node) throws SQLException {
		String url = "jdbc:dqlite://" + node.address() + "/check";
		this.cluster.connectionOptions(url);
		DqliteDataSource dataSource = new DqliteDataSource();
		dataSource.setUrl(url);
		return dataSource.getConnection();
	}

	private static List<Path> scriptsIn(Path directory) throws IOException {
		try (Stream<Path> files = Files.walk(directory)) {
			List<Path> scripts = files.filter((file) -> file.toString().endsWith(".sql"))
				.filter((file) -> !UNDO.matcher(file.getFileName().toString()).matches())
				.sorted(Comparator.comparing((file) -> order(file.getFileName().toString())))
				.toList();
			if (scripts.isEmpty()) {
				throw new CommandFailure(ExitStatus.USAGE, "The directory " + directory + " has no *.sql files", null);
			}
			return scripts;
		}
	}

	/**
	 * Do as Flyway does in an empty database: begin with the newest baseline, and leave
	 * out the migrations that it replaces.
	 */
	private static void startAtBaseline(List<Path> scripts) {
		Path baseline = scripts.stream()
			.filter((script) -> !version(script, "B").isEmpty())
			.max(Comparator.comparing((script) -> version(script, "B")))
			.orElse(null);
		if (baseline != null) {
			scripts.removeIf((script) -> !version(script, "[BV]").isEmpty()
					&& version(script, "[BV]").compareTo(version(baseline, "B")) <= 0);
			scripts.add(0, baseline);
		}
	}

	/**
	 * Return a text that sorts like the version of a script, or an empty one if its name
	 * has another prefix.
	 */
	private static String version(Path script, String prefix) {
		Matcher name = Pattern.compile(prefix + "(\\d+(?:[._]\\d+)*?)(?:[._]0+)*(?:__.*|\\.sql)")
			.matcher(script.getFileName().toString());
		return name.matches() ? order(name.group(1)) : "";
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
