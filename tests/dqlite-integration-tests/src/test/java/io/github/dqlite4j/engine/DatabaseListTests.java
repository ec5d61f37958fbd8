package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the list of databases, which the edit {@code listed-databases} adds to the
 * engine.
 */
class DatabaseListTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void listsDatabasesThatNobodyHasOpenedSinceTheStart(boolean development) throws Exception {
		List<String> names = List.of("app", "Shop", "x".repeat(200));
		try (RunningNode node = start(development)) {
			for (String name : names) {
				Sql.execute("jdbc:dqlite://" + node.address() + "/" + name, "CREATE TABLE t (a)");
			}
		}
		try (RunningNode node = start(development);
				DatabaseDump dump = DatabaseDump.open(
						new Cluster(DqliteUrl.parse("jdbc:dqlite://" + node.address() + "/app")), true,
						Deadline.after(Duration.ofSeconds(60)))) {
			assertThat(dump.databases().orElseThrow()).containsAll(names)
				.doesNotContain(".cluster")
				.doesNotHaveDuplicates();
		}
	}

	private RunningNode start(boolean development) throws IOException {
		return development ? DevelopmentNode.start(this.directory)
				: DqliteNode.builder(this.directory).diskReserve(0).start();
	}

}
