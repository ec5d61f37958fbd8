package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.benchmarks.stack.StackApplication;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.MemoryLimit;
import org.jspecify.annotations.Nullable;

/**
 * Three instances of {@link StackApplication} in the production configuration, each with
 * a {@link CpuQuota}. They start without it, but their JVMs size themselves as for one
 * core and 512 MB.
 */
final class SmallInstances implements AutoCloseable {

	static final int COUNT = 3;

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final int MEGABYTES = 512;

	private final Setup setup = Setup.PRODUCTION;

	private final List<String> nodes = NodeProcess.addresses();

	private final List<Integer> ports = List.of(FreePort.next(), FreePort.next(), FreePort.next());

	private final List<CpuQuota> quotas = new ArrayList<>();

	private final List<ChildProcess> processes = new ArrayList<>();

	private final Path directory;

	private final @Nullable String secret;

	private final @Nullable ClientTls tls;

	private final int pool;

	/**
	 * Describe the instances.
	 * @param directory an empty directory for their data
	 * @param hasSecret whether they have one, as they should
	 * @param pool the connections of each
	 */
	SmallInstances(Path directory, boolean hasSecret, int pool) throws IOException {
		this.directory = directory;
		this.secret = hasSecret ? this.setup.secret() : null;
		TlsOptions options = (this.secret != null) ? ClusterSecret.parse(this.secret).forClient(null) : null;
		this.tls = (options != null) ? new ClientTls(options) : null;
		this.pool = pool;
	}

	void start() throws IOException {
		for (int index = 0; index < COUNT; index++) {
			this.quotas.add(new CpuQuota(Integer.toString(index)));
			this.processes.add(launch(index));
		}
		for (ChildProcess process : this.processes) {
			process.await("ready", TIMEOUT);
		}
		Awaiting.until("three voters have all data", this::isComplete);
	}

	private ChildProcess launch(int index) throws IOException {
		List<String> command = ChildProcess.java(StackApplication.class, "-XX:ActiveProcessorCount=1");
		command.addAll(1, MemoryLimit.jvmOptions(MEGABYTES));
		command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port(index),
				"--server.tomcat.basedir=" + this.directory.resolve("tomcat-" + index),
				"--spring.jpa.open-in-view=false", "--spring.main.banner-mode=off", "--logging.level.root=warn",
				"--spring.datasource.hikari.maximum-pool-size=" + this.pool,
				"--spring.datasource.dqlite.database=" + Database.NAME));
		Map<String, String> properties = this.setup.properties(this.nodes, index, this.directory,
				Map.of("archive", "file:" + Files.createDirectories(this.directory.resolve("archive"))));
		if (this.secret == null) {
			properties.remove("secret");
		}
		properties.forEach((key, value) -> command.add("--spring.datasource.dqlite." + key + "=" + value));
		command.addAll(0, this.setup.environment());
		ChildProcess process = new ChildProcess(command);
		this.quotas.get(index).add(process.pid());
		return process;
	}

	int port(int index) {
		return this.ports.get(index);
	}

	Connection connect() throws SQLException {
		return DriverManager.getConnection(Database.url(String.join(",", this.nodes)), null, this.secret);
	}

	void limit(double cores) throws IOException {
		for (CpuQuota quota : this.quotas) {
			quota.limit(cores);
		}
	}

	void lift() throws IOException {
		for (CpuQuota quota : this.quotas) {
			quota.lift();
		}
	}

	int leader() throws IOException {
		return this.nodes.indexOf(administration().leader().toString());
	}

	/**
	 * Return the term of the leader, which grows with each election.
	 */
	long term() throws IOException, EngineException {
		Deadline deadline = Deadline.after(TIMEOUT);
		try (NodeConnection leader = new NodeConnector(1 << 20, this.tls, null).connect(administration().leader(),
				deadline)) {
			return NodeReport.read(leader.exchange(Request.status(), RowBatch.class, deadline)).term();
		}
	}

	void kill(int index) throws IOException {
		this.processes.get(index).kill();
		// the end of a process takes time of its own
		this.quotas.get(index).lift();
		this.processes.get(index).close();
	}

	void restart(int index) throws IOException {
		this.processes.set(index, launch(index));
		this.processes.get(index).await("ready", TIMEOUT);
		Awaiting.until("three voters have all data", this::isComplete);
	}

	private boolean isComplete() throws IOException, EngineException {
		ClusterAdministration cluster = administration();
		return cluster.members().stream().filter((member) -> member.role() == NodeRole.VOTER).count() == COUNT
				&& cluster.status(cluster.leader()).orElseThrow().lag().values().stream().allMatch((lag) -> lag == 0);
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(this.nodes.stream().map(NodeAddress::parse).toList(), TIMEOUT, this.tls);
	}

	@Override
	public void close() throws IOException {
		this.processes.forEach(ChildProcess::kill);
		lift();
		this.processes.forEach(ChildProcess::close);
		for (CpuQuota quota : this.quotas) {
			quota.close();
		}
	}

}
