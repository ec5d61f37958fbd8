package io.github.dqlite4j.tool.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the command {@code reader}, and for other commands with its token.
 */
@Timeout(120)
class ReaderCommandTests {

	@Test
	void addsListsAndWithdrawsAReader(@TempDir Path directory) throws Exception {
		ClusterSecret secret = ClusterSecret.generate();
		try (DqliteNode node = DqliteNode.builder(directory).diskReserve(0).tls(secret.forNode(null)).start()) {
			String url = "jdbc:dqlite://" + node.address() + "/app";
			String cluster = "--url=" + url;
			String member = "-opassword=" + secret.text();
			Tool.run("sql", cluster, member, "-c", "create table t (n integer); insert into t values (4711)").ok();
			String token = Tool.run("reader", "ann", cluster, member).ok().out().strip();
			String reader = "-opassword=" + token;
			assertThat(Tool.run("reader", "ann", cluster, member).ok().out().strip()).isEqualTo(token);
			assertThat(Tool.run("reader", cluster, member).ok().out()).contains("ann").doesNotContain(token);
			assertThat(Tool.run("sql", cluster, reader, "-c", "select * from t").ok().out()).contains("4711");
			Tool.run("sql", cluster, reader, "-c", "delete from t").failed(1, "permission denied");
			Tool.run("connections", cluster, reader).failed(1, "permission denied");
			assertThat(Tool.run("backup", cluster, reader, directory.resolve("copy.db").toString()).err())
				.contains("can't take a backup");
			Tool.run("reader", "bob", cluster, reader).failed(2, "set DQLITE_SECRET");
			Tool.run("reader", "Ann B", cluster, member).failed(2, "the name of a reader");
			try (Connection open = DriverManager.getConnection(url, "", token)) {
				assertThat(Tool.run("connections", cluster, member).ok().out()).contains("reader ann: ");
				Tool.run("reader", "ann", "--withdraw", cluster, member).ok();
				assertThatThrownBy(() -> Sql.number(open, "select n from t")).hasMessageContaining("was withdrawn");
			}
			Tool.run("reader", "ann", "--withdraw", cluster, member).failed(1, "has no reader ann");
		}
	}

}
