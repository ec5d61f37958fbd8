package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import liquibase.snapshot.SnapshotControl;
import liquibase.snapshot.SnapshotGeneratorFactory;
import liquibase.structure.core.Table;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the table of events is no part of the application's schema or its versions.
 */
@Tag("slow")
@Tag("boot-4.0")
class EventTableTests {

	private final String url = SharedNode.createDatabase();

	@Test
	void flywaySeesAnEmptySchemaAndItsCleanIsReported() {
		try (Instance instance = new Instance(this.url).ready()) {
			Flyway flyway = Flyway.configure()
				.dataSource(instance.bean(DataSource.class))
				.locations("db/notes")
				.cleanDisabled(false)
				.load();
			assertThat(flyway.migrate().migrationsExecuted).isOne();
			assertThat(instance.drain()).isEmpty();
			flyway.clean();
			assertCleared(instance);
		}
	}

	@Test
	void liquibaseSeesNoTableAndItsDropAllIsReported() throws Exception {
		try (Instance instance = new Instance(this.url).ready();
				Connection connection = DriverManager.getConnection(this.url)) {
			Database database = DatabaseFactory.getInstance()
				.findCorrectDatabaseImplementation(new JdbcConnection(connection));
			assertThat(SnapshotGeneratorFactory.getInstance()
				.createSnapshot(database.getDefaultSchema(), database, new SnapshotControl(database))
				.get(Table.class)).isEmpty();
			database.dropDatabaseObjects(database.getDefaultSchema());
			assertCleared(instance);
		}
	}

	private static void assertCleared(Instance instance) {
		instance.bean(EventLog.class).append("before the next poll", "");
		instance.awaitPoll();
		// Flyway cleans twice, and a poll may come in between
		assertThat(instance.drain()).containsOnly(Instance.MISSED);
	}

	@Test
	void catalogsShowNoTable() throws SQLException {
		try (Instance instance = new Instance(this.url).ready();
				Connection connection = DriverManager.getConnection(this.url)) {
			assertThat(connection.getMetaData().getTables(null, null, "%", new String[] { "TABLE" }).next()).isFalse();
			assertThat(Sql.rows(connection, "select table_name from information_schema.tables")).isEmpty();
			Sql.execute(connection, "drop database if exists shop", "drop schema public cascade",
					"create schema public");
			assertThat(instance.drain()).isEmpty();
		}
	}

	@Test
	void hibernateLeavesItAlone() {
		try (Instance instance = new Instance(this.url).ready()) {
			for (String mode : List.of("create", "validate", "create-drop")) {
				try (Instance other = new Instance(List.of(Entities.class), this.url,
						"spring.jpa.hibernate.ddl-auto=" + mode)) {
					other.publish(mode);
				}
			}
			assertThat(instance.drain()).containsExactly("create", "validate", "create-drop");
		}
	}

	@Test
	void versionsLeaveItAloneAndABranchPublishesAfterItsCommit() {
		try (Instance instance = new Instance(this.url, "spring.datasource.dqlite.versions.enabled=true").ready()) {
			JdbcTemplate jdbc = instance.jdbc();
			VersionsTemplate versions = instance.bean(VersionsTemplate.class);
			jdbc.execute("create table item (id int primary key)");
			instance.inTransaction((status) -> {
				instance.publish("committed");
				versions.commit("Add items");
			});
			jdbc.execute("call dolt_branch('draft')");
			assertThat(versions.on("draft", () -> {
				instance.publish("alone");
				for (int id : List.of(1, 2)) {
					instance.inTransaction((status) -> {
						jdbc.update("insert into item values (?)", id);
						instance.publish("draft " + id);
						if (id == 1) {
							status.setRollbackOnly();
						}
					});
				}
				versions.commit("Add an item");
				return jdbc.queryForList("select name from sqlite_schema", String.class);
			})).contains("item").doesNotContain(EventTable.NAME);
			assertThat(jdbc.queryForList("select * from dolt_status")).isEmpty();
			jdbc.execute("call dolt_merge('draft')");
			assertThat(jdbc.queryForList("select table_name from dolt_diff", String.class)).containsOnly("item");
			jdbc.execute("call dolt_reset('--hard', 'HEAD~1')");
			assertThat(instance.drain()).containsExactly("committed", "alone", "draft 2");
		}
	}

	@Test
	void formatOneIsWrittenAndRead() throws IOException, SQLException {
		List<String> fixture = new ClassPathResource("events/format-1.sql").getContentAsString(StandardCharsets.UTF_8)
			.lines()
			.toList();
		try (Instance instance = new Instance(this.url).ready()) {
			assertThat(instance.jdbc().queryForList("select sql || ';' from sqlite_schema", String.class))
				.containsExactly(fixture.get(0));
			Sql.execute(this.url, SqlParser.verbatim(fixture.get(1)), SqlParser.verbatim(fixture.get(2)));
			instance.publish("stored");
			assertThat(instance.drain()).containsExactly("stored", "stored");
			assertThat(instance.jdbc()
				.queryForList("select distinct type, payload from vc_dqlite_event where payload like '%stored%'"))
				.hasSize(1);
		}
	}

	@Import(EventTransactionTests.Jpa.class)
	@EntityScan("io.github.dqlite4j.spring.boot.autoconfigure.together")
	static class Entities {

	}

}
