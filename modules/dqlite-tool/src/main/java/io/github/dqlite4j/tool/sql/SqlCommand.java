package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.client.internal.SettingNames;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Interaction;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.internal.ScriptFile;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code sql}: runs SQL statements.
 */
@Command(name = "sql", description = { "Run SQL statements interactively, from -c, from -f or from standard input.",
		"Stops at the first error unless --keep-going is given. .help lists the commands of the shell." })
public final class SqlCommand implements Callable<Integer> {

	private static final String STANDARD_INPUT = "-";

	@Mixin
	private final ClusterOptions cluster = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Option(names = { "-c", "--command" }, paramLabel = "SQL",
			description = "Statements or a shell command to run. Can be repeated.")
	private List<String> commands = new ArrayList<>();

	@Option(names = { "-f", "--file" }, paramLabel = "FILE",
			description = "File with statements to run, - for standard input. Can be repeated.")
	private List<String> files = new ArrayList<>();

	@Option(names = { "-m", "--mode" }, paramLabel = "MODE",
			description = "Output format: ${COMPLETION-CANDIDATES}. --json is the same as --mode json.")
	private @Nullable ResultMode mode;

	@Option(names = "--no-headers", description = "Do not print column names.")
	private boolean noHeaders;

	@Option(names = { "-k", "--keep-going" },
			description = "Continue after an error. The exit code is that of the first error.")
	private boolean keepsGoing;

	@Option(names = "--read-only", description = "Reject statements that write.")
	private boolean readOnly;

	@Option(names = { "-1", "--single-transaction" },
			description = "Run all scripts in one transaction, so that an error changes nothing.")
	private boolean singleTransaction;

	@Option(names = "--encoding", paramLabel = "NAME", description = ScriptFile.ENCODING)
	private @Nullable Charset encoding;

	@Option(names = "--mysql", description = ScriptFile.MYSQL)
	private boolean mysql;

	@Override
	public Integer call() throws SQLException, IOException {
		if (this.singleTransaction && this.keepsGoing) {
			throw new CommandFailure(ExitStatus.USAGE, "--single-transaction can't be combined with --keep-going",
					null);
		}
		ConnectionOptions options = this.cluster.connectionOptions();
		try (Connection connection = connect(options)) {
			connection.setReadOnly(this.readOnly);
			if (this.commands.isEmpty() && this.files.isEmpty() && Interaction.isTerminal()) {
				return interact(connection, options);
			}
			connection.setAutoCommit(!this.singleTransaction);
			int status = runScripts(connection);
			if (this.singleTransaction) {
				connection.commit();
			}
			return status;
		}
		catch (ScriptFailure ex) {
			String message = String.valueOf(ex.getMessage());
			if (message.contains("no such table")) {
				message += EmptyDatabase.hint(options).map(". "::concat).orElse("");
			}
			throw new CommandFailure(ex.status(), message, ex.getCause());
		}
	}

	/**
	 * Connect, with versions if the database has them.
	 */
	private static Connection connect(ConnectionOptions options) throws SQLException {
		boolean switchesOn = options.dataVersion() == null && hasVersions(options);
		return new DqliteDataSource(switchesOn ? options.toBuilder().set(OptionKey.VERSIONS, "true").build() : options)
			.getConnection();
	}

	private static boolean hasVersions(ConnectionOptions options) throws SQLException {
		try (Connection connection = new DqliteDataSource(options).getConnection();
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(SqlParser.asStored(VersionDatabases.HAS_VERSIONS))) {
			return row.next();
		}
	}

	private SqlSettings settings() {
		SqlSettings settings = new SqlSettings();
		settings.encoding(this.encoding);
		settings.mysql(this.mysql);
		settings.headers(!this.noHeaders);
		if (this.output.isJson()) {
			settings.mode(ResultMode.JSON);
		}
		if (this.mode != null) {
			settings.mode(this.mode);
		}
		return settings;
	}

	private int interact(Connection connection, ConnectionOptions options) throws IOException {
		try (Terminal terminal = TerminalBuilder.builder().build()) {
			PrintWriter writer = terminal.writer();
			writer
				.println("Database " + options.database() + ". End statements with a semicolon; .help lists commands.");
			EmptyDatabase.hint(options).ifPresent(writer::println);
			SqlRunner runner = new SqlRunner(connection, settings(), writer, true);
			return new InteractiveShell(terminal, options.database() + "> ", runner, historyFile()).run();
		}
	}

	/**
	 * The history may contain confidential data, so only its owner can read it.
	 */
	private static Path historyFile() throws IOException {
		String configured = SettingNames.variable("DQLITE_HISTORY");
		Path file = (configured != null) ? Path.of(configured)
				: Path.of(System.getProperty("user.home"), ".dqlite_history");
		if (!Files.exists(file)) {
			// without POSIX permissions, rely on those of the home directory
			boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
			Files.createFile(file,
					posix ? new FileAttribute<?>[] {
							PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")) }
							: new FileAttribute<?>[0]);
		}
		return file;
	}

	private int runScripts(Connection connection) throws IOException, ScriptFailure {
		SqlRunner runner = new SqlRunner(connection, settings(), this.output.out(), false);
		runner.progress(new Progress(this.output.err(), this.output.isJson()));
		int status = ExitStatus.OK;
		for (String command : this.commands) {
			Script script = new Script(runner, this.keepsGoing, this.output.err());
			status = first(status, script.run("-c", new StringReader(command)));
		}
		List<String> named = (this.commands.isEmpty() && this.files.isEmpty()) ? List.of(STANDARD_INPUT) : this.files;
		for (String file : named) {
			Script script = new Script(runner, this.keepsGoing, this.output.err());
			status = first(status, file.equals(STANDARD_INPUT) ? runInput(script) : script.run(Path.of(file)));
		}
		return status;
	}

	private static int first(int status, int next) {
		return (status != ExitStatus.OK) ? status : next;
	}

	private int runInput(Script script) throws IOException, ScriptFailure {
		ScriptFile text = ScriptFile.of("standard input", System.in, this.encoding);
		return script.run(text.name(), text);
	}

}
