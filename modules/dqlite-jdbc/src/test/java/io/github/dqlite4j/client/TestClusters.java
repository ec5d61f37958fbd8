package io.github.dqlite4j.client;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;

/**
 * Clusters with short timeouts.
 */
public final class TestClusters {

	/**
	 * Enough time even on a busy machine.
	 */
	static final Duration AMPLE = Duration.ofSeconds(20);

	private TestClusters() {
	}

	static ConnectionOptions.Builder options(NodeAddress... nodes) {
		return ConnectionOptions.builder()
			.nodes(Arrays.asList(nodes))
			.database("app")
			.set(OptionKey.CONNECT_TIMEOUT, "20s")
			.set(OptionKey.LEADER_TIMEOUT, "20s")
			.set(OptionKey.READ_TIMEOUT, "20s")
			.set(OptionKey.BUSY_TIMEOUT, "20s");
	}

	static Cluster of(ScriptedServer server) {
		return new Cluster(options(server.address()).build());
	}

	static Session open(ScriptedServer server) throws IOException {
		return of(server).openSession(ample());
	}

	public static Deadline ample() {
		return Deadline.after(AMPLE);
	}

}
