package io.github.dqlite4j.tool.internal.export;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.FailoverCluster;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the export of a cluster with a secret that is in use.
 */
@Tag("slow")
class ClusterExportTests {

	private final ClusterSecret secret = ClusterSecret.generate();

	@Test
	void hasOneStateDespiteAWriterAndAKilledLeader(@TempDir Path directory) throws Exception {
		Path file = directory.resolve("app.sql");
		AtomicBoolean writing = new AtomicBoolean(true);
		try (FailoverCluster cluster = new FailoverCluster(directory, this.secret.text());
				Connection connection = cluster.connect("app")) {
			Sql.execute(connection, "create table a as select 1 n",
					"create table ballast as select zeroblob(3000000) b", "create table z as select 1 n",
					"create trigger follow after update on a begin update z set n = new.n; end");
			// an answer has at most 16 KiB, so the copy takes more than 180
			AtomicInteger answers = new AtomicInteger();
			cluster.killLeaderOnce(() -> answers.incrementAndGet() > 100);
			FutureTask<Boolean> writer = new FutureTask<>(() -> {
				while (writing.get()) {
					increment(connection);
				}
				return true;
			});
			new Thread(writer).start();
			// only the relays may be used, so the voters can't be asked
			Tool export = Tool.run("export", "-n", cluster.relays(), "-d", "app", "-oallowedNodes=",
					"--accept-unconfirmed-leader", "-opassword=" + this.secret.text(), "--timeout=2m",
					"--exclude=ballast", file.toString());
			writing.set(false);
			writer.get();
			export.ok();
			assertThat(cluster.hasLostANode()).isTrue();
		}
		List<String> rows = ExportTests.rows(file);
		assertThat(rows).hasSize(2).containsOnly(rows.get(0));
		assertThat(Files.readString(file)).doesNotContain(this.secret.text());
	}

	private static void increment(Connection connection) {
		try {
			Sql.execute(connection, "update a set n = n + 1");
		}
		catch (SQLException ex) {
			assertThat(ex.getSQLState()).matches("08...|40001");
		}
	}

}
