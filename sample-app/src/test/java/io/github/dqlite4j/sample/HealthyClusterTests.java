package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.sample.launcher.LocalCluster;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the logs of the cluster of {@code -Pcluster}, which has the configuration for
 * production.
 */
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2")
@Tag("slow")
class HealthyClusterTests {

	/** On a busy machine, a node can be late for long enough that these are true. */
	private static final String LATE_NODE = ".*(voters work|voters are left|has no leader|is waiting for its cluster|Add a third node"
			+ "|without a complete handover|took over|is short of CPU time|the last commits|The health check of the dqlite cluster failed).*";

	@Test
	void startsServesAndStopsWithoutAWarning(@TempDir Path directory) throws IOException {
		int webPort = ClusterCommand.firstOfThreePorts();
		try (JavaProcess launcher = JavaProcess.start(LocalCluster.class, directory.toString(),
				Integer.toString(webPort), Integer.toString(ClusterCommand.firstOfThreePorts()))) {
			launcher.awaitLine("The cluster is ready");
			for (int port = webPort; port < webPort + 3; port++) {
				use(RestClient.create("http://127.0.0.1:" + port), "Team " + port);
			}
			launcher.terminate();
			launcher.awaitEnd();
		}
		for (int number = 1; number <= 3; number++) {
			assertThat(Files.readAllLines(directory.resolve("instance-" + number + ".log")))
				.anyMatch((line) -> line.contains("Started dqlite node"))
				.filteredOn((line) -> line.matches(".* (WARN|ERROR) .*") && !line.matches(LATE_NODE))
				.isEmpty();
		}
	}

	private static void use(RestClient instance, String team) {
		instance.post().uri("/api/teams").body(Map.of("name", team)).retrieve().toBodilessEntity();
		for (String path : List.of("/", "/api/teams", "/api/teams/summary", "/api/employees", "/api/versions/branches",
				"/api/versions/changes", "/api/versions/commits", "/actuator/dqlite")) {
			assertThat(instance.get().uri(path).retrieve().body(String.class)).as(path).isNotEmpty();
		}
	}

}
