package io.github.dqlite4j.upgrade;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;

/**
 * An instance of an application, with a node and writers. It also runs on the classes of
 * the previous version, so it can only use what both versions have.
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
	 * @param args {@code --data-dir}, {@code --address} and {@code --join}, each with its
	 * value. For the recommended configuration, {@code --secret}, {@code --archive} and
	 * {@code --settings} follow. The last has the keys of the driver to switch on.
	 */
	public static void main(String[] args) throws Exception {
		Path directory = Path.of(args[1]);
		boolean recommended = args.length > 6;
		DqliteNode.Builder builder = DqliteNode.builder(directory)
			.address(args[3])
			.join(List.of(args[5].split(",")))
			.networkLatency(Duration.ofMillis(100))
			.stopAtExit(false);
		if (recommended) {
			builder.tls(ClusterSecret.parse(args[7]).forNode(null)).setting(NodeKey.ARCHIVE, args[9]);
		}
		DqliteNode node = builder.start();
		DATABASES.forEach(node::holdBackWritersOf);
		List<Writer> writers = new ArrayList<>();
		for (String database : DATABASES) {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl("jdbc:dqlite://" + node.address() + "/" + database);
			if (recommended) {
				pool.setPassword(args[7]);
				// the first handshakes can time out on a busy machine
				pool.setInitializationFailTimeout(120_000);
				for (String key : args[11].split(",")) {
					pool.addDataSourceProperty(key, "true");
				}
			}
			createSchema(pool);
			for (int i = 0; i < WRITERS; i++) {
				writers.add(new Writer(pool, Path.of(directory + "-" + database + i + Writer.RECORD)));
			}
		}
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			writers.forEach(Writer::stop);
			node.close();
		}));
		for (Writer writer : writers) {
			writer.awaitFirstWrite();
		}
		System.out.println("ready " + node.address());
		while (!Files.exists(directory.resolveSibling(END))) {
			Thread.sleep(10);
		}
		writers.forEach(Writer::stop);
		System.out.println(END);
		new CountDownLatch(1).await();
	}

	private static void createSchema(HikariDataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
			statement.executeUpdate(
					"CREATE TABLE IF NOT EXISTS entries (id INTEGER PRIMARY KEY, attempt TEXT, content TEXT)");
			statement.executeUpdate("CREATE SEQUENCE IF NOT EXISTS ids");
		}
	}

}
