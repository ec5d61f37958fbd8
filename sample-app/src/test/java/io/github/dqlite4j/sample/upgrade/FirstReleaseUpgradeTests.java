package io.github.dqlite4j.sample.upgrade;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link FirstReleaseUpgrade}.
 */
@Tag("slow")
class FirstReleaseUpgradeTests {

	private DqliteNode node;

	private String url;

	@BeforeEach
	void start(@TempDir Path directory) throws Exception {
		// another test starts on the stored port
		this.node = DqliteNode.builder(Fixtures.unpack(Fixtures.FIRST_RELEASE, "sample", directory))
			.address(FreePort.address())
			.diskReserve(0)
			.start();
		this.url = "jdbc:dqlite://" + this.node.address() + "/app";
	}

	@AfterEach
	void stop() {
		this.node.close();
	}

	@Test
	void instancesThatStartTogetherConvertOnce() throws Exception {
		CompletableFuture<Void> other = CompletableFuture.runAsync(() -> migrate("?busyTimeout=61s"));
		migrate("?busyTimeout=62s");
		other.join();
		assertThat(Sql.rows(this.url, "SELECT version FROM flyway_schema_history")).startsWith("1", "2", "3");
		assertThat(Sql.number(this.url, "SELECT count(first_name) FROM employee")).isEqualTo(13);
	}

	@Test
	void unknownChecksumIsRejected() throws Exception {
		Sql.execute(this.url, "UPDATE flyway_schema_history SET checksum = 42 WHERE version = '2'");
		assertThatExceptionOfType(FlywayValidateException.class).isThrownBy(() -> migrate(""))
			.withMessageContaining("checksum mismatch for migration version 2");
	}

	@Test
	void failedConversionChangesNothing() throws Exception {
		Sql.execute(this.url, "CREATE TABLE old_team (id)");
		assertThatExceptionOfType(FlywayException.class).isThrownBy(() -> migrate(""))
			.withStackTraceContaining("old_team");
		assertThat(Sql.rows(this.url, "SELECT checksum FROM flyway_schema_history")).containsExactly("-107371269",
				"2088806832");
		assertThat(Sql.number(this.url, "SELECT count(name) FROM employee")).isEqualTo(13);
	}

	/**
	 * Migrate like an instance. Those with different options share no write queue.
	 */
	private void migrate(String options) {
		Flyway.configure().dataSource(this.url + options, "", "").callbacks(new FirstReleaseUpgrade()).load().migrate();
	}

}
