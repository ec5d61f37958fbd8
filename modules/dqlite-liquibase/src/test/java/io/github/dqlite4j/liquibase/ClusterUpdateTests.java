package io.github.dqlite4j.liquibase;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.NodeProcess;
import liquibase.exception.LiquibaseException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Test for an update on a cluster of three nodes.
 */
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@Tag("slow")
class ClusterUpdateTests {

	@TempDir
	private Path directory;

	private final List<NodeProcess> nodes = new ArrayList<>();

	@AfterEach
	void stopNodes() {
		this.nodes.forEach(NodeProcess::close);
	}

	@Test
	void rollsBackAnUpdateWhenTheLeaderIsKilled() throws Exception {
		for (String name : List.of("a", "b", "c")) {
			String[] arguments = this.nodes.isEmpty() ? new String[0] : new String[] { "--join", addresses() };
			this.nodes.add(NodeProcess.launch(this.directory.resolve(name), arguments).awaitReady());
		}
		TestDatabase database = new TestDatabase("jdbc:dqlite://" + addresses() + "/app",
				Files.createDirectory(this.directory.resolve("changelog")));
		database.changeSet("id: 1", "- sql: {sql: 'create table first (id int)'}\n")
			.changeSet("id: 2", "- customChange: {class: " + Interruption.class.getName() + "}\n")
			.changeSet("id: 3", "- sql: {sql: 'create table last (id int)'}\n");
		Interruption.action = this::killLeader;
		assertThatExceptionOfType(LiquibaseException.class).isThrownBy(database::update);
		assertThat(database.query("select name from sqlite_schema where name in ('first', 'last')")).isEmpty();
		Interruption.action = () -> {
		};
		database.update();
		assertThat(database.query("select id from DATABASECHANGELOG order by ORDEREXECUTED")).containsExactly("1", "2",
				"3");
	}

	private String addresses() {
		return this.nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
	}

	private void killLeader() {
		try {
			List<NodeAddress> addresses = this.nodes.stream().map((node) -> NodeAddress.parse(node.address())).toList();
			String leader = new ClusterAdministration(addresses, Duration.ofSeconds(30)).leader().toString();
			this.nodes.stream().filter((node) -> node.address().equals(leader)).forEach(NodeProcess::kill);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
