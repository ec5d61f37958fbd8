package io.github.dqlite4j.liquibase;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.testing.ClusterProcesses;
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

	private final ClusterProcesses nodes = new ClusterProcesses();

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	@Test
	void rollsBackAnUpdateWhenTheLeaderIsKilled() throws Exception {
		this.nodes.start(3, this.directory);
		TestDatabase database = new TestDatabase(this.nodes.url("app"),
				Files.createDirectory(this.directory.resolve("changelog")));
		database.changeSet("id: 1", "- sql: {sql: 'create table first (id int)'}\n")
			.changeSet("id: 2", "- customChange: {class: " + Interruption.class.getName() + "}\n")
			.changeSet("id: 3", "- sql: {sql: 'create table last (id int)'}\n");
		Interruption.action = () -> this.nodes.leader().kill();
		assertThatExceptionOfType(LiquibaseException.class).isThrownBy(database::update);
		assertThat(database.query("select name from sqlite_schema where name in ('first', 'last')")).isEmpty();
		Interruption.action = () -> {
		};
		database.update();
		assertThat(database.query("select id from DATABASECHANGELOG order by ORDEREXECUTED")).containsExactly("1", "2",
				"3");
	}

}
