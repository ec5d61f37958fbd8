package io.github.dqlite4j.node;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.RemovedSetting;
import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.readiness.Readiness;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node in its own process. Prints {@code ready} and the node's address once it
 * accepts requests and has the data that its role needs. SIGTERM and SIGINT stop the
 * node.
 */
public final class DqliteNodeMain {

	private static final int START_FAILED = 1;

	private static final int WRONG_ARGUMENTS = 2;

	private static final String DATA_DIR = "--data-dir";

	private static final String DATABASE = "--database";

	private static final String SSL_CERT = "--ssl-cert";

	private static final String SSL_KEY = "--ssl-key";

	private static final String SSL_ROOT_CERT = "--ssl-root-cert";

	private static final String SHARED_COMMIT = "--shared-commit";

	private static final String USAGE = """
			usage: java -cp ... io.github.dqlite4j.node.DqliteNodeMain --data-dir DIRECTORY [options]
			  --data-dir DIRECTORY
			      Data directory of the node. Created when missing.
			  --database NAME,...
			      Databases whose writes are held back while the node stops.
			  --ssl-cert FILE
			      PEM file with the node's certificate, for TLS with other nodes and with clients.
			  --ssl-key FILE
			      PEM file with its private key, in PKCS#8 and not encrypted.
			  --ssl-root-cert FILE
			      PEM file with the trusted certificate authorities.
			""";

	/**
	 * The options that are not in the table of {@link NodeKey}.
	 */
	private static final Set<String> OWN_OPTIONS = Set.of(DATA_DIR, DATABASE, SSL_CERT, SSL_KEY, SSL_ROOT_CERT,
			SHARED_COMMIT);

	private DqliteNodeMain() {
	}

	/**
	 * Run a node until the process is terminated. Exits with status 1 if the node cannot
	 * start, and 2 if the arguments are wrong.
	 * @param args the arguments, as described by the usage message
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws InterruptedException {
		int status = start(args, System.out, System.err);
		if (status != 0) {
			System.exit(status);
		}
		// the node's threads do not keep the process alive
		new CountDownLatch(1).await();
	}

	/**
	 * Start the node.
	 * @param args the arguments
	 * @param out receives the ready line
	 * @param err receives the error message if the node does not start
	 * @return the exit status, 0 if the node runs
	 */
	static int start(String[] args, PrintStream out, PrintStream err) {
		Arguments arguments;
		try {
			arguments = parse(args);
		}
		catch (IllegalArgumentException ex) {
			err.println(ex.getMessage());
			err.print(USAGE);
			for (NodeKey key : NodeKey.values()) {
				err.printf("  %s %s%n      %s%n", String.join(", ", key.flags()), key.label(), key.description());
			}
			return WRONG_ARGUMENTS;
		}
		try {
			DqliteNode node = arguments.node().start();
			arguments.databases().forEach((database) -> node.holdBackWritersOf(database.value()));
			Readiness.awaitData(node.address());
			out.println("ready " + node.address());
			out.flush();
			return 0;
		}
		catch (NodeStartException ex) {
			err.println(ex.getMessage());
			return START_FAILED;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return START_FAILED;
		}
	}

	private static Arguments parse(String[] args) {
		Map<String, String> options = options(args);
		String dataDirectory = options.get(DATA_DIR);
		if (dataDirectory == null) {
			throw new IllegalArgumentException("The option --data-dir is missing.");
		}
		NodeOptions node = NodeOptions.of(path(dataDirectory));
		for (Map.Entry<String, String> option : options.entrySet()) {
			NodeKey key = keyOf(option.getKey());
			if (key != null) {
				node = node.with(key, option.getValue());
			}
			else if (option.getKey().equals(SHARED_COMMIT)) {
				RemovedSetting.SHARED_COMMIT.check(SHARED_COMMIT, option.getValue());
			}
		}
		List<String> databases = SettingText.entries(List.of(options.getOrDefault(DATABASE, "")));
		ClusterSecret secret = ClusterSecret.fromEnvironment();
		return new Arguments(
				DqliteNode.builder(node.standAlone())
					.tls((secret != null) ? secret.forNode(tls(options)) : tls(options)),
				databases.stream().map(DatabaseName::new).toList());
	}

	private static @Nullable NodeKey keyOf(String option) {
		return Stream.of(NodeKey.values()).filter((key) -> key.flags().contains(option)).findFirst().orElse(null);
	}

	private static Path path(String text) {
		return Path.of(SettingText.path(text));
	}

	private static @Nullable TlsOptions tls(Map<String, String> options) {
		String cert = options.get(SSL_CERT);
		String key = options.get(SSL_KEY);
		String rootCert = options.get(SSL_ROOT_CERT);
		if (cert == null && key == null && rootCert == null) {
			return null;
		}
		if (cert == null || key == null || rootCert == null) {
			throw new IllegalArgumentException(
					"TLS needs all of " + SSL_CERT + ", " + SSL_KEY + " and " + SSL_ROOT_CERT + ".");
		}
		return TlsOptions.of(path(rootCert), path(cert), path(key));
	}

	private static Map<String, String> options(String[] args) {
		Map<String, String> options = new LinkedHashMap<>();
		for (int i = 0; i < args.length; i += 2) {
			if (!OWN_OPTIONS.contains(args[i]) && keyOf(args[i]) == null) {
				throw new IllegalArgumentException("Unknown option " + args[i] + ".");
			}
			if (i + 1 == args.length) {
				throw new IllegalArgumentException("The option " + args[i] + " needs a value.");
			}
			options.put(args[i], args[i + 1]);
		}
		return options;
	}

	/**
	 * The parsed arguments.
	 *
	 * @param node the node to start
	 * @param databases the databases whose writes are held back when the node stops
	 */
	private record Arguments(DqliteNode.Builder node, List<DatabaseName> databases) {
	}

}
