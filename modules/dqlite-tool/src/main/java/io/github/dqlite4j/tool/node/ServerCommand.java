package io.github.dqlite4j.tool.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

import io.github.dqlite4j.client.tls.Password;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.TimeSpanConverter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code server}: runs a node.
 */
@Command(name = "server", description = { "Run a node until SIGTERM or SIGINT.",
		"Prints 'ready' and the address of the node when it has started. Transfers leadership before it stops." })
public final class ServerCommand implements Callable<Integer> {

	private static final long MEBIBYTE = 1024L * 1024;

	@Mixin
	private final Output output = new Output();

	@Option(names = "--data-dir", paramLabel = "DIRECTORY", required = true,
			description = "Data directory of the node. Created when missing.")
	private Path dataDirectory = Path.of("");

	@Option(names = "--address", paramLabel = "HOST:PORT",
			description = "Address at which others reach the node. Default: a free port on the loopback interface.")
	private @Nullable String address;

	@Option(names = "--bind", paramLabel = "HOST:PORT",
			description = "Address where the node listens, if different, such as 0.0.0.0:9001.")
	private @Nullable String bind;

	@Option(names = "--join", paramLabel = "HOST:PORT,...", split = ",",
			description = "Addresses of the other nodes; may include the node itself. The node joins their cluster. If"
					+ " none of them has data and all are running, the one with the lowest address creates the"
					+ " cluster. Without this option, the node creates a cluster of its own.")
	private List<String> join = new ArrayList<>();

	@Option(names = "--join-timeout", paramLabel = "TIME", defaultValue = "1m", converter = TimeSpanConverter.class,
			description = "Time limit to join the cluster (default ${DEFAULT-VALUE}).")
	private Duration joinTimeout = Duration.ofMinutes(1);

	@Option(names = "--database", paramLabel = "NAME,...", split = ",",
			description = "Databases whose writes are paused, for at most two seconds, while the node transfers"
					+ " leadership and stops.")
	private List<String> databases = new ArrayList<>();

	@Option(names = "--latency", paramLabel = "TIME", defaultValue = "30ms", converter = TimeSpanConverter.class,
			description = "Expected network latency, the same for all nodes. An election takes at least 15 times as long"
					+ " (default ${DEFAULT-VALUE}).")
	private Duration latency = Duration.ofMillis(30);

	@Option(names = "--voters", paramLabel = "NUMBER", defaultValue = "3",
			description = "Number of voters, odd and the same for all nodes (default ${DEFAULT-VALUE}).")
	private int voters = 3;

	@Option(names = "--standbys", paramLabel = "NUMBER", defaultValue = "3",
			description = "Number of standbys, which have all data but do not vote; the same for all nodes"
					+ " (default ${DEFAULT-VALUE}).")
	private int standbys = 3;

	@Option(names = "--failure-domain", paramLabel = "NAME",
			description = "Failure domain of the node, such as a rack. Voters are spread over failure domains.")
	private @Nullable String failureDomain;

	@Option(names = "--weight", paramLabel = "NUMBER", defaultValue = "0",
			description = "Nodes with a lower weight are preferred as voters (default ${DEFAULT-VALUE}).")
	private long weight;

	@Option(names = "--roles-interval", paramLabel = "TIME", defaultValue = "30s", converter = TimeSpanConverter.class,
			description = "How often the leader checks for failed and returned nodes (default ${DEFAULT-VALUE}).")
	private Duration rolesInterval = Duration.ofSeconds(30);

	@Option(names = "--disk-reserve", paramLabel = "MEGABYTES", defaultValue = "64",
			description = "Disk space to reserve (default ${DEFAULT-VALUE}), 0 for none. When the remaining free space"
					+ " falls below half of this size, the node stops until twice this size is free.")
	private long diskReserve = 64;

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

	@Option(names = "--library", paramLabel = "FILE",
			description = "Path of libdqlite. Default: the library of the system, or else the bundled one.")
	private @Nullable Path library;

	private @Nullable TlsOptions tls() {
		if (this.certificate == null && this.key == null && this.rootCertificate == null) {
			return null;
		}
		if (this.certificate == null || this.key == null || this.rootCertificate == null) {
			throw new IllegalArgumentException("TLS requires all of --ssl-cert, --ssl-key and --ssl-root-cert");
		}
		String password = System.getenv("DQLITE_SSL_KEY_PASSWORD");
		return new TlsOptions(null, this.rootCertificate, this.certificate, this.key,
				(password != null) ? new Password(password) : null, true);
	}

	@Override
	public Integer call() throws NodeStartException, InterruptedException {
		DqliteNode.Builder builder;
		try {
			builder = DqliteNode.builder(this.dataDirectory)
				.address(this.address)
				.bind(this.bind)
				.join(this.join)
				.joinTimeout(this.joinTimeout)
				.networkLatency(this.latency)
				.voters(this.voters)
				.standbys(this.standbys)
				.failureDomain(this.failureDomain)
				.weight(this.weight)
				.rolesInterval(this.rolesInterval)
				.diskReserve(this.diskReserve * MEBIBYTE)
				.tls(tls())
				.library(this.library);
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE, String.valueOf(ex.getMessage()), ex);
		}
		DqliteNode node = builder.start();
		try {
			this.databases.forEach(node::holdBackWritersOf);
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE, String.valueOf(ex.getMessage()), ex);
		}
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
		// the threads of the node do not keep the process alive
		new CountDownLatch(1).await();
		return ExitStatus.OK;
	}

}
