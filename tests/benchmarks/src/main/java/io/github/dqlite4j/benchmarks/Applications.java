package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.benchmarks.stack.StackApplication;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Three instances of {@link StackApplication} in their own JVMs: each with an embedded
 * node, or all on PostgreSQL with two standbys.
 */
final class Applications implements AutoCloseable {

	private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

	private static final String DQLITE = "--spring.datasource.dqlite.";

	private final Path directory = Files.createTempDirectory("applications");

	private final @Nullable Servers postgresql;

	private final String url;

	private final List<ChildProcess> processes = new ArrayList<>();

	private final List<Integer> ports = new ArrayList<>();

	/**
	 * Start the instances.
	 * @param peer the database
	 * @param script the script that starts PostgreSQL
	 * @param nodeSettings the settings of dqlite nodes
	 * @throws IOException if an instance or a server does not start
	 */
	Applications(Peer peer, String script, Map<String, String> nodeSettings) throws IOException {
		List<String> nodes = NodeProcess.addresses();
		this.postgresql = (peer == Peer.POSTGRESQL) ? new Servers(peer, Duration.ZERO, script, Map.of()) : null;
		this.url = (this.postgresql != null) ? this.postgresql.url(Route.DIRECT, 0)
				: Database.url(String.join(",", nodes));
		try {
			for (int i = 0; i < nodes.size(); i++) {
				launch((this.postgresql != null) ? List.of("--spring.datasource.url=" + this.url)
						: embeddedNode(nodes, i, nodeSettings));
			}
			for (ChildProcess process : this.processes) {
				process.await("ready", START_TIMEOUT);
			}
		}
		catch (IOException ex) {
			close();
			throw ex;
		}
	}

	private List<String> embeddedNode(List<String> nodes, int index, Map<String, String> settings) {
		List<String> properties = new ArrayList<>(List.of(DQLITE + "database=" + Database.NAME,
				DQLITE + "busy-timeout=60s", DQLITE + "node.data-dir=" + this.directory.resolve("node-" + index),
				DQLITE + "node.address=" + nodes.get(index), DQLITE + "node.join=" + String.join(",", nodes)));
		settings.forEach((key, value) -> properties.add(DQLITE + "node." + key + "=" + value));
		return properties;
	}

	private void launch(List<String> database) throws IOException {
		int port = FreePort.next();
		// the optimizing compilers of six JVMs would occupy a small machine for minutes
		List<String> command = ChildProcess.java(StackApplication.class, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
				"-Xms512m", "-Xmx512m");
		command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port,
				"--server.tomcat.basedir=" + this.directory.resolve("tomcat-" + port),
				"--server.tomcat.max-keep-alive-requests=-1", "--spring.jpa.open-in-view=false",
				"--spring.main.banner-mode=off", "--logging.level.root=warn"));
		command.addAll(database);
		this.processes.add(new ChildProcess(command));
		this.ports.add(port);
	}

	/**
	 * Return the JDBC URL of the database.
	 */
	String url() {
		return this.url;
	}

	/**
	 * Return the HTTP port of an instance. Consecutive clients get different ones.
	 */
	int port(int client) {
		return this.ports.get(client % this.ports.size());
	}

	@Override
	public void close() throws IOException {
		this.processes.forEach(ChildProcess::kill);
		this.processes.forEach(ChildProcess::close);
		if (this.postgresql != null) {
			this.postgresql.close();
		}
		TemporaryDirectory.remove(this.directory);
	}

}
