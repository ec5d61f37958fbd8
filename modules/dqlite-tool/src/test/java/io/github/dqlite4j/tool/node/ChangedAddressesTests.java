package io.github.dqlite4j.tool.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.DqliteTool;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the documented steps for a cluster whose addresses all change.
 */
@Tag("slow")
class ChangedAddressesTests {

	private static final NodeProcess.Program SERVER = NodeProcess.Program.of(DqliteTool.class.getName(), "server");

	@TempDir
	private Path directory;

	@TempDir
	private Path old;

	private final List<NodeProcess> started = new ArrayList<>();

	@AfterEach
	void stopNodes() {
		this.started.forEach(NodeProcess::close);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void keepsAllData(boolean killed) throws Exception {
		List<NodeProcess> before = startAtNewAddresses();
		Sql.execute(url(before), "CREATE TABLE t (id INTEGER PRIMARY KEY)", "CREATE SEQUENCE s");
		write(before, 20);
		// the first directory is not the most recent one
		Tool.run("transfer", "-n", nodes(before), before.get(2).address()).ok();
		before.get(0).kill();
		write(before, 20);
		before.subList(1, 3).forEach(killed ? NodeProcess::kill : NodeProcess::stop);

		JsonNode recovery = Tool.run("recover", this.directory.toString(), "--yes", "--json").ok().json();
		assertThat(recovery.get("missing_voters")).isEmpty();
		for (NodeProcess node : before) {
			if (!node.directory().toRealPath().toString().equals(recovery.get("directory").asString())) {
				Files.move(node.directory(), this.old.resolve(node.directory().getFileName()));
			}
		}

		List<NodeProcess> after = startAtNewAddresses();
		assertThat(Tool.run("cluster", "-n", nodes(after), "--json").ok().json())
			.extracting((member) -> member.get("address").asString())
			.containsExactlyInAnyOrderElementsOf(after.stream().map(NodeProcess::address).toList());
		// the two that have joined have all the data
		for (NodeProcess node : after) {
			if (node.directory().toRealPath().toString().equals(recovery.get("directory").asString())) {
				node.stop();
			}
		}
		write(after, 1);
		assertThat(Sql.number(url(after), "SELECT count(*) FROM t")).isEqualTo(41);
	}

	private List<NodeProcess> startAtNewAddresses() throws Exception {
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		List<NodeProcess> nodes = new ArrayList<>();
		for (String address : addresses) {
			nodes.add(NodeProcess.launch(SERVER, this.directory.resolve("node-" + nodes.size()),
					List.of("--address", address, "--join", String.join(",", addresses), "--latency", "100ms",
							"--snapshot-threshold", "8", "--snapshot-trailing", "8")));
		}
		this.started.addAll(nodes);
		nodes.forEach(NodeProcess::awaitReady);
		Awaiting.until("all vote",
				() -> Tool.run("cluster", "-n", nodes(nodes), "--json")
					.ok()
					.json()
					.valueStream()
					.filter((member) -> member.get("role").asString().equals("voter"))
					.count() == 3);
		return nodes;
	}

	private static void write(List<NodeProcess> nodes, int rows) throws Exception {
		for (int i = 0; i < rows; i++) {
			Sql.execute(url(nodes), "INSERT INTO t VALUES (" + Sql.number(url(nodes), "SELECT NEXT VALUE FOR s") + ")");
		}
	}

	private static String nodes(List<NodeProcess> nodes) {
		return String.join(",", nodes.stream().map(NodeProcess::address).toList());
	}

	private static String url(List<NodeProcess> nodes) {
		return "jdbc:dqlite://" + nodes(nodes) + "/app";
	}

}
