package io.github.dqlite4j.tool;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.tool.backup.BackupCommand;
import io.github.dqlite4j.tool.backup.RestoreCommand;
import io.github.dqlite4j.tool.backup.internal.ArchiveCommand;
import io.github.dqlite4j.tool.cli.FailureReporter;
import io.github.dqlite4j.tool.cli.internal.StandardStreams;
import io.github.dqlite4j.tool.cli.internal.ToolCommandLine;
import io.github.dqlite4j.tool.cluster.AddCommand;
import io.github.dqlite4j.tool.cluster.AssignCommand;
import io.github.dqlite4j.tool.cluster.ClusterCommand;
import io.github.dqlite4j.tool.cluster.DescribeCommand;
import io.github.dqlite4j.tool.cluster.LeaderCommand;
import io.github.dqlite4j.tool.cluster.RemoveCommand;
import io.github.dqlite4j.tool.cluster.TransferCommand;
import io.github.dqlite4j.tool.cluster.WeightCommand;
import io.github.dqlite4j.tool.cluster.internal.ConnectionsCommand;
import io.github.dqlite4j.tool.cluster.internal.DisconnectCommand;
import io.github.dqlite4j.tool.cluster.internal.ReaderCommand;
import io.github.dqlite4j.tool.cluster.internal.ReadyCommand;
import io.github.dqlite4j.tool.cluster.internal.SecretCommand;
import io.github.dqlite4j.tool.internal.convert.ConvertCommand;
import io.github.dqlite4j.tool.internal.export.ExportCommand;
import io.github.dqlite4j.tool.migration.CheckCommand;
import io.github.dqlite4j.tool.node.RecoverCommand;
import io.github.dqlite4j.tool.node.ServerCommand;
import io.github.dqlite4j.tool.node.StatusCommand;
import io.github.dqlite4j.tool.sql.SqlCommand;

/**
 * The command-line tool.
 */
@Command(name = "dqlite", scope = ScopeType.INHERIT, mixinStandardHelpOptions = true,
		versionProvider = ToolVersion.class, description = "Runs and administers dqlite clusters.",
		synopsisSubcommandLabel = "COMMAND", exitCodeListHeading = "%nExit codes:%n",
		exitCodeList = { "0:success", "1:failed; the message says why", "2:invalid arguments; nothing was done",
				"3:no leader, or the node can't be reached; nothing was done",
				"4:in doubt: it may or may not have been done; check before you repeat it" })
public final class DqliteTool implements Runnable {

	/**
	 * A node says what it does. The driver would warn a conversion of the old columns
	 * that it reads.
	 */
	private static final Map<String, String> LOG_LEVELS = Map.of("server", "INFO", "convert", "ERROR");

	@Spec
	private CommandSpec spec = CommandSpec.create();

	/**
	 * Run a command and exit with its exit code.
	 * @param args the command and its arguments
	 */
	public static void main(String[] args) {
		if (args.length > 0 && LOG_LEVELS.containsKey(args[0]) && System.getProperty("dqlite.log.level") == null) {
			System.setProperty("dqlite.log.level", LOG_LEVELS.get(args[0]));
		}
		System.exit(StandardStreams.connect(commandLine()).execute(args));
	}

	/**
	 * Create the command line with all commands.
	 * @return a new command line
	 */
	public static CommandLine commandLine() {
		CommandLine commandLine = new ToolCommandLine(new DqliteTool());
		List.of(new ServerCommand(), new SqlCommand(), new ClusterCommand(), new LeaderCommand(), new ReadyCommand(),
				new ConnectionsCommand(), new DisconnectCommand(), new TransferCommand(), new AssignCommand(),
				new AddCommand(), new RemoveCommand(), new DescribeCommand(), new WeightCommand(), new BackupCommand(),
				new RestoreCommand(), new ExportCommand(), new ArchiveCommand(), new CheckCommand(),
				new ConvertCommand(), new StatusCommand(), new RecoverCommand(), new SecretCommand(),
				new ReaderCommand())
			.forEach(commandLine::addSubcommand);
		commandLine.setExecutionExceptionHandler(new FailureReporter());
		commandLine.setExecutionStrategy(new StandardStreams());
		commandLine.setCaseInsensitiveEnumValuesAllowed(true);
		commandLine.registerConverter(Path.class, (text) -> Path.of(SettingText.path(text)));
		return commandLine;
	}

	@Override
	public void run() {
		throw new ParameterException(this.spec.commandLine(), "The command is missing.");
	}

}
