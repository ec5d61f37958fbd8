package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.benchmarks.stack.StackApplication;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * The instances of {@link StackApplication} in their own JVMs: each with an embedded
 * node, or all on PostgreSQL.
 */
final class Applications implements Deployment {

	private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

	private static final String DQLITE = "--spring.datasource.dqlite.";

	/**
	 * With the defaults, six JVMs on two cores are still compiling after five minutes of
	 * load. With these, the optimizing compiler begins sooner and inlines less.
	 */
	private static final List<String> QUICK_WARM_UP = List.of("-XX:Tier3InvokeNotifyFreqLog=8",
			"-XX:Tier4InvocationThreshold=700", "-XX:Tier4MinInvocationThreshold=200", "-XX:Tier4CompileThreshold=3000",
			"-XX:FreqInlineSize=35", "-XX:MaxInlineLevel=3", "-XX:InlineSmallCode=500");

	private final Path directory = Files.createTempDirectory("applications");

	private final @Nullable Servers postgresql;

	private final String url;

	private final Setup setup;

	private final List<String> nodes;

	private final Map<String, String> settings;

	private final List<ChildProcess> processes = new ArrayList<>();

	private final List<Integer> ports = new ArrayList<>();

	/**
	 * Start the instances.
	 * @param peer the database
	 * @param setup its setup, which has as many servers as there are instances
	 * @param script the script that starts PostgreSQL
	 * @param options the settings of the dqlite nodes and the JVMs
	 * @throws IOException if an instance or a server does not start
	 */
	Applications(Peer peer, Setup setup, String script, ReplicatedOptions options) throws IOException {
		this.setup = setup;
		this.nodes = NodeProcess.addresses().subList(0, setup.servers());
		this.settings = setup.nodeSettings(options.nodeSettings(), this.directory);
		this.postgresql = (peer == Peer.POSTGRESQL) ? new Servers(peer, setup, Duration.ZERO, script, Map.of()) : null;
		this.url = (this.postgresql != null) ? this.postgresql.url(Route.DIRECT, 0)
				: Database.url(String.join(",", this.nodes)) + setup.urlKeys();
		try {
			for (int i = 0; i < this.nodes.size(); i++) {
				launch((this.postgresql != null) ? List.of("--spring.datasource.url=" + this.url) : embeddedNode(i),
						options.jitLevel());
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

	private List<String> embeddedNode(int index) {
		List<String> properties = new ArrayList<>(
				List.of(DQLITE + "database=" + Database.NAME, DQLITE + "busy-timeout=60s"));
		this.setup.properties(this.nodes, index, this.directory, this.settings)
			.forEach((key, value) -> properties.add(DQLITE + key + "=" + value));
		return properties;
	}

	private void launch(List<String> database, int jitLevel) throws IOException {
		int port = FreePort.next();
		List<String> command = ChildProcess.java(StackApplication.class, "-XX:TieredStopAtLevel=" + jitLevel,
				"-XX:+UseSerialGC", "-Xms512m", "-Xmx512m", "-XX:+UseTransparentHugePages", "-Xlog:disable",
				"-XX:+DisplayVMOutputToStderr");
		command.addAll(1, QUICK_WARM_UP);
		command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port,
				"--server.tomcat.basedir=" + this.directory.resolve("tomcat-" + port),
				"--server.tomcat.max-keep-alive-requests=-1", "--spring.jpa.open-in-view=false",
				"--spring.main.banner-mode=off", "--logging.level.root=warn"));
		command.addAll(database);
		command.addAll(0, this.setup.environment());
		// Linux may share the CPU by session, and each process of PostgreSQL has its own
		command.add(0, "setsid");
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

	ProcessCounters counters() {
		return new ProcessCounters(this.processes.stream().map(ChildProcess::pid).toList());
	}

	@Override
	public void checkSetup() throws IOException, SQLException {
		if (this.postgresql != null) {
			this.postgresql.checkSetup();
			return;
		}
		SetupCheck.dqlite(this.url, this.nodes, this.settings);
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
