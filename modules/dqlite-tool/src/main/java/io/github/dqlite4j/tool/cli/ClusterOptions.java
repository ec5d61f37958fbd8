package io.github.dqlite4j.tool.cli;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.internal.SettingNames;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Options of all commands that connect to a cluster. The defaults come from the
 * environment: {@code DQLITE_URL}, {@code DQLITE_NODES}, {@code DQLITE_DATABASE},
 * {@code DQLITE_SECRET}.
 */
public final class ClusterOptions {

	/**
	 * The driver requires a database name, even for commands that use no database.
	 */
	private static final String ANY_DATABASE = "main";

	@Option(names = { "-n", "--nodes" }, paramLabel = "HOST:PORT,...",
			description = "Nodes of the cluster. Default: DQLITE_NODES.")
	private @Nullable String nodes;

	@Option(names = { "-u", "--url" }, paramLabel = "URL",
			description = "JDBC URL of the database, instead of --nodes. Default: DQLITE_URL.")
	private @Nullable String url;

	@Option(names = { "-d", "--database" }, paramLabel = "NAME",
			description = "Name of the database, if it is not in the URL. Default: DQLITE_DATABASE.")
	private @Nullable String database;

	@Option(names = { "-o", "--option" }, paramLabel = "KEY=VALUE",
			description = "Parameter of the JDBC URL, such as sslRootCert=ca.pem. Can be repeated.")
	private Map<String, String> options = new LinkedHashMap<>();

	@Option(names = "--timeout", paramLabel = "TIME", defaultValue = "15s", converter = TimeSpanConverter.class,
			description = "Time limit to find the leader and for each operation (default ${DEFAULT-VALUE}).")
	private Duration timeout = Duration.ofSeconds(15);

	/**
	 * Return the connection options.
	 * @return the options
	 * @throws CommandFailure if the cluster or the database is missing or invalid
	 */
	public ConnectionOptions connectionOptions() {
		return resolve(null, null);
	}

	/**
	 * Return the connection options, for a command that has a URL as its argument.
	 * @param argument takes the place of {@code --url}
	 * @return the options
	 * @throws CommandFailure if the URL is invalid
	 */
	public ConnectionOptions connectionOptions(String argument) {
		this.url = argument;
		return connectionOptions();
	}

	/**
	 * Return the cluster, for commands that use no database.
	 * @return the cluster
	 * @throws CommandFailure if the cluster is missing or invalid
	 */
	public Cluster cluster() {
		return new Cluster(resolve(ANY_DATABASE, null));
	}

	/**
	 * Return the cluster, for commands that speak to one node.
	 * @param node stands for the cluster if no nodes are given
	 * @return the cluster
	 * @throws CommandFailure if the cluster is invalid
	 */
	public Cluster clusterOr(NodeAddress node) {
		return new Cluster(resolve(ANY_DATABASE, node.toString()));
	}

	/**
	 * Return the client for the administration of the cluster.
	 * @return the client
	 * @throws CommandFailure if the cluster is missing or invalid
	 */
	public ClusterAdministration administration() {
		return new ClusterAdministration(cluster(), this.timeout);
	}

	/**
	 * Return the time limit for an operation.
	 * @return the time limit
	 */
	public Duration timeout() {
		return this.timeout;
	}

	/**
	 * Return whether the command line names a cluster or a database.
	 * @return {@code false} if only the environment may do so
	 */
	public boolean isGiven() {
		return this.nodes != null || this.url != null || this.database != null;
	}

	private boolean hasOption(OptionKey key) {
		return this.options.keySet().stream().flatMap((name) -> OptionKey.of(name).stream()).anyMatch(key::equals);
	}

	private ConnectionOptions resolve(@Nullable String defaultDatabase, @Nullable String defaultNodes) {
		Properties properties = new Properties();
		this.options.forEach(properties::setProperty);
		try {
			ConnectionOptions parsed = DqliteUrl.parse(url(defaultDatabase, defaultNodes), properties);
			String chosen = this.database;
			boolean patient = hasOption(OptionKey.LEADER_TIMEOUT);
			ConnectionOptions.Builder builder = parsed.withSecret(ClusterSecret.fromEnvironment()).toBuilder();
			if (chosen != null) {
				builder.database(chosen.strip());
			}
			return (patient ? builder : builder.set(OptionKey.LEADER_TIMEOUT, this.timeout.toMillis() + "ms")).build();
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE, String.valueOf(ex.getMessage()), ex);
		}
	}

	private String url(@Nullable String defaultDatabase, @Nullable String defaultNodes) {
		if (this.url != null && this.nodes != null) {
			throw new CommandFailure(ExitStatus.USAGE, "--url and --nodes can't be combined: use one of them", null);
		}
		String given = (this.url != null || this.nodes != null) ? this.url : SettingNames.variable("DQLITE_URL");
		if (given != null) {
			return given;
		}
		String hosts = (this.nodes != null) ? this.nodes : SettingNames.variable("DQLITE_NODES");
		hosts = (hosts != null) ? hosts : defaultNodes;
		if (hosts == null) {
			throw new CommandFailure(ExitStatus.USAGE,
					"the nodes of the cluster are missing: use --nodes host:port,... or --url, or set DQLITE_NODES or"
							+ " DQLITE_URL",
					null);
		}
		return DqliteUrl.PREFIX + "//" + hosts + "/" + databaseName(defaultDatabase);
	}

	private String databaseName(@Nullable String defaultDatabase) {
		String name = (this.database != null) ? this.database : SettingNames.variable("DQLITE_DATABASE");
		name = (name != null) ? name : defaultDatabase;
		if (name == null) {
			throw new CommandFailure(ExitStatus.USAGE, "the database is missing: use --database or set DQLITE_DATABASE",
					null);
		}
		return name;
	}

}
