package io.github.dqlite4j.tool.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

import io.github.dqlite4j.client.internal.RemovedSetting;
import io.github.dqlite4j.client.internal.SettingNames;
import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.Password;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.readiness.Readiness;
import io.github.dqlite4j.node.internal.restore.RestoreSource;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.internal.StoreOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code server}: runs a node.
 */
@Command(name = "server", description = { "Run a node until SIGTERM or SIGINT.",
		"The secret of the cluster is read from DQLITE_SECRET. Beyond loopback, a node needs it or certificates."
				+ " The word plain in its place admits everybody.",
		"Prints 'ready' and the address of the node when it has started, and has the data that its role needs.",
		"Transfers leadership before it stops." })
public final class ServerCommand implements Callable<Integer> {

	private final Map<NodeKey, OptionSpec> settings = new EnumMap<>(NodeKey.class);

	@Mixin
	private final Output output = new Output();

	@Mixin
	private final StoreOptions store = new StoreOptions();

	@Option(names = "--data-dir", paramLabel = "DIRECTORY", required = true,
			description = "Data directory of the node. Created when missing.")
	private Path dataDirectory = Path.of("");

	@Option(names = "--database", paramLabel = "NAME,...", split = ",",
			description = "Databases whose writes are paused, for at most two seconds, while the node transfers"
					+ " leadership and stops.")
	private List<String> databases = new ArrayList<>();

	@Option(names = "--ready-file", paramLabel = "FILE",
			description = "File for a readiness probe. It is written every two seconds while the node is ready, and"
					+ " deleted while it is not. Put it on a file system in memory.")
	private @Nullable Path readyFile;

	@Option(names = "--ssl-cert", paramLabel = "FILE",
			description = "PEM file with the certificate of the node, for TLS with other nodes and clients. It must"
					+ " contain the host name of the node's address.")
	private @Nullable Path certificate;

	@Option(names = "--ssl-key", paramLabel = "FILE",
			description = "PEM file with the private key. The password of an encrypted key is read from"
					+ " DQLITE_SSL_KEY_PASSWORD.")
	private @Nullable Path key;

	@Option(names = "--ssl-root-cert", paramLabel = "FILE",
			description = "PEM file with the authorities that issue the certificates of the other nodes and the"
					+ " clients.")
	private @Nullable Path rootCertificate;

	@Option(names = "--shared-commit", hidden = true)
	private String sharedCommit = "true";

	/**
	 * Add an option for each setting of a node.
	 */
	@Spec
	void addSettings(CommandSpec command) {
		for (NodeKey key : NodeKey.values()) {
			OptionSpec option = OptionSpec.builder(key.flags().toArray(String[]::new))
				.paramLabel(key.label())
				.description(key.description())
				.type(key.isList() ? String[].class : String.class)
				.build();
			command.addOption(option);
			this.settings.put(key, option);
		}
	}

	/**
	 * Return the options of the node, as parsed. A list can be given in several parts.
	 */
	NodeOptions options() {
		NodeOptions options = NodeOptions.of(this.dataDirectory);
		for (Map.Entry<NodeKey, OptionSpec> setting : this.settings.entrySet()) {
			List<String> values = setting.getValue().originalStringValues();
			if (!values.isEmpty()) {
				options = options.with(setting.getKey(), String.join(",", values));
			}
		}
		return options;
	}

	private @Nullable TlsOptions tls() {
		if (this.certificate == null && this.key == null && this.rootCertificate == null) {
			return null;
		}
		if (this.certificate == null || this.key == null || this.rootCertificate == null) {
			throw new IllegalArgumentException("TLS requires all of --ssl-cert, --ssl-key and --ssl-root-cert");
		}
		String password = SettingNames.variable("DQLITE_SSL_KEY_PASSWORD");
		return new TlsOptions(null, this.rootCertificate, this.certificate, this.key,
				(password != null) ? new Password(password) : null, true);
	}

	@Override
	public Integer call() throws NodeStartException, InterruptedException {
		DqliteNode.Builder builder;
		List<DatabaseName> names;
		ReadyFile ready;
		try {
			RemovedSetting.SHARED_COMMIT.check("--shared-commit", this.sharedCommit);
			ClusterSecret secret = ClusterSecret.fromEnvironment();
			builder = DqliteNode.builder(options().standAlone()).tls((secret != null) ? secret.forNode(tls()) : tls());
			RestoreSource.parse(options().get(NodeKey.RESTORE));
			if (!this.settings.get(NodeKey.ARCHIVE).originalStringValues().isEmpty()) {
				// the node needs the store until the process ends
				builder.archiveStore(this.store.open(options().get(NodeKey.ARCHIVE)));
			}
			names = SettingText.entries(this.databases).stream().map(DatabaseName::new).toList();
			ready = (this.readyFile != null) ? new ReadyFile(this.readyFile) : null;
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE, String.valueOf(ex.getMessage()), ex);
		}
		DqliteNode node = builder.start();
		names.forEach((name) -> node.holdBackWritersOf(name.value()));
		Readiness.awaitData(node.address());
		this.output.say("ready " + node.address());
		if (this.output.isJson()) {
			Map<String, Object> row = new LinkedHashMap<>();
			row.put("ready", true);
			row.put("address", node.address());
			row.put("id", Long.toUnsignedString(node.id()));
			row.put("data_directory", node.dataDirectory().toString());
			row.put("engine", node.engineVersion());
			this.output.row(row);
		}
		if (ready != null) {
			ready.follow(node);
		}
		// the threads of the node do not keep the process alive
		new CountDownLatch(1).await();
		return ExitStatus.OK;
	}

}
