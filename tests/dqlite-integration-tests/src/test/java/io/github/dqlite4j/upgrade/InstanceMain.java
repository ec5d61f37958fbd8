package io.github.dqlite4j.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;

/**
 * An instance of an application, with writers and usually a node. It also runs on the
 * classes of the previous version, so it can only use what both versions have.
 * <p>
 * On SIGTERM it finishes its writes before its node stops.
 */
public final class InstanceMain {

	static final List<String> DATABASES = List.of("app", "orders");

	/**
	 * The name of a file next to the data directory. When it exists, the writers stop and
	 * the instance prints this word.
	 */
	static final String END = "end";

	private static final int WRITERS = 2;

	private InstanceMain() {
	}

	/**
	 * Run the instance until SIGTERM.
	 * @param args {@code --data-dir} and {@code --join}, and {@code --address} unless it
	 * is only a client, each with its value. The recommended configuration adds
	 * {@code --secret}, {@code --archive} and {@code --settings}. The last has the keys
	 * of the driver to switch on.
	 */
	public static void main(String[] args) throws Exception {
		Map<String, String> options = new HashMap<>();
		for (int i = 0; i < args.length; i += 2) {
			options.put(args[i], args[i + 1]);
		}
		Path directory = Path.of(options.get("--data-dir"));
		DqliteNode node = options.containsKey("--address") ? startNode(directory, options) : null;
		String addresses = (node != null) ? node.address() : options.get("--join");
		List<Writer> writers = new ArrayList<>();
		for (String database : DATABASES) {
			HikariDataSource pool = pool("jdbc:dqlite://" + addresses + "/" + database, options);
			createSchema(pool);
			for (int i = 0; i < WRITERS; i++) {
				writers.add(new Writer(pool, Path.of(directory + "-" + database + i + Writer.RECORD)));
			}
		}
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			writers.forEach(Writer::stop);
			if (node != null) {
				node.close();
			}
		}));
		for (Writer writer : writers) {
			writer.awaitFirstWrite();
		}
		System.out.println("ready " + addresses);
		while (!Files.exists(directory.resolveSibling(END))) {
			Thread.sleep(10);
		}
		writers.forEach(Writer::stop);
		System.out.println(END);
		new CountDownLatch(1).await();
	}

	private static DqliteNode startNode(Path directory, Map<String, String> options) throws IOException {
		DqliteNode.Builder builder = DqliteNode.builder(directory)
			.address(options.get("--address"))
			.join(List.of(options.get("--join").split(",")))
			.networkLatency(Duration.ofMillis(100))
			.stopAtExit(false);
		if (options.containsKey("--secret")) {
			builder.tls(ClusterSecret.parse(options.get("--secret")).forNode(null));
		}
		if (options.containsKey("--archive")) {
			builder.setting(NodeKey.ARCHIVE, options.get("--archive"));
		}
		DqliteNode node = builder.start();
		DATABASES.forEach(node::holdBackWritersOf);
		return node;
	}

	private static HikariDataSource pool(String url, Map<String, String> options) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setPassword(options.get("--secret"));
		// the first handshakes can time out on a busy machine
		pool.setInitializationFailTimeout(120_000);
		if (options.containsKey("--settings")) {
			for (String key : options.get("--settings").split(",")) {
				pool.addDataSourceProperty(key, "true");
			}
		}
		return pool;
	}

	private static void createSchema(HikariDataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
			statement.executeUpdate(
					"/* verbatim */ CREATE TABLE IF NOT EXISTS entries (id INTEGER PRIMARY KEY, attempt TEXT, content TEXT)");
			statement.executeUpdate("CREATE SEQUENCE IF NOT EXISTS ids");
		}
	}

}
