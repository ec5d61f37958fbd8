package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.FreePort;

/**
 * The peer of a {@link LargeCluster}: PostgreSQL with TLS, and with as many servers.
 */
final class LargePostgreSql implements AutoCloseable {

	private final String address = FreePort.address();

	private final ChildProcess server;

	private final List<Long> pids;

	LargePostgreSql(LargeOptions options) throws IOException {
		String port = RelayProcess.port(this.address);
		this.server = new ChildProcess(List.of("sh", options.postgresql(), port, (options.nodes() > 1) ? port : "",
				"tls", options.archive() ? "archive" : ""));
		try {
			this.pids = Stream.of(this.server.await("ready", Duration.ofMinutes(2)).split(" "))
				.map(Long::valueOf)
				.toList();
		}
		catch (IOException | RuntimeException ex) {
			close();
			throw ex;
		}
	}

	Connection connect() throws SQLException {
		return Servers
			.connect("jdbc:postgresql://" + this.address + "/" + Database.NAME + "?user=benchmark&sslmode=require");
	}

	List<Long> pids() {
		return this.pids;
	}

	@Override
	public void close() {
		// its script deletes the data
		this.server.close(Duration.ofMinutes(10));
	}

}
