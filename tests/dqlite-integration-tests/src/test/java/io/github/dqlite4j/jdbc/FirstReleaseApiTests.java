package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.AllowedNodes;
import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.TransactionMode;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for classes and methods that programs of the first release use.
 */
@SuppressWarnings("deprecation")
class FirstReleaseApiTests {

	private static final String OPTIONS = "jdbc:dqlite://db1:7/app?connectTimeout=1s&leaderTimeout=2s&readTimeout=3s"
			+ "&busyTimeout=4s&statementCacheSize=5&maxMessageSize=66000&maxBufferedResult=67000"
			+ "&declaredTypeGuard=false&rewriteBatchedInserts=false&groupCommit=false";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@TempDir
	private Path directory;

	/**
	 * Return a list as a compiled program of the first release passes it.
	 */
	@SuppressWarnings("unchecked")
	private static List<NodeAddress> formerAddresses(String address) {
		List<?> addresses = List.of(io.github.dqlite4j.client.NodeAddress.parse(address));
		return (List<NodeAddress>) addresses;
	}

	@Test
	void settersMeanTheSameAsTheKeysOfTheUrl() {
		ConnectionOptions options = ConnectionOptions.builder()
			.nodes(formerAddresses("DB1:7"))
			.database("app")
			.connectTimeout(Duration.ofSeconds(1))
			.leaderTimeout(Duration.ofSeconds(2))
			.readTimeout(Duration.ofSeconds(3))
			.busyTimeout(Duration.ofSeconds(4))
			.transactionMode(TransactionMode.DEFERRED)
			.statementCacheSize(5)
			.maxMessageSize(66_000)
			.maxBufferedResult(67_000)
			.declaredTypeGuard(false)
			.rewriteBatchedInserts(false)
			.groupCommit(false)
			.allowedNodes(AllowedNodes.parse(List.of("db2", "10.0.0.0/8")))
			.tls((tls) -> tls.cert(Path.of("cert.pem")))
			.tls((tls) -> tls.key(Path.of("key.pem")))
			.build();
		assertThat(options).isEqualTo(DqliteUrl
			.parse(OPTIONS + "&transactionMode=deferred&allowedNodes=db2,10.0.0.0/8&sslCert=cert.pem&sslKey=key.pem"));
		assertThat(options.allowedNodes()).containsExactly(NodeAddress.parse("db2"));
		assertThat(options.toBuilder().allowedNodes(null).build().allowList()).isNull();
	}

	@Test
	void constructorsOfBothReleasesCreateOptions() {
		DatabaseName app = new DatabaseName("app");
		assertThat(new ConnectionOptions(formerAddresses("db1:7"), app, Duration.ofSeconds(1), Duration.ofSeconds(2),
				Duration.ofSeconds(3), Duration.ofSeconds(4), TransactionMode.IMMEDIATE, 5, 66_000, 67_000, false,
				false, false, AllowedNodes.parse(List.of("db2")), null))
			.isEqualTo(DqliteUrl.parse(OPTIONS + "&transactionMode=immediate&allowedNodes=db2"));
		assertThat(new ConnectionOptions(NodeAddress.parseList("db1:7"), app, Duration.ofSeconds(1),
				Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(4), 5, 66_000, 67_000, false, false,
				false, NodeAddress.parseList("db2"), null, null))
			.isEqualTo(DqliteUrl.parse(OPTIONS + "&allowedNodes=db2:9001"));
	}

	@Test
	void failedStartIsCaughtByEitherName() throws IOException {
		Path file = Files.createFile(this.directory.resolve("file"));
		assertThatExceptionOfType(io.github.dqlite4j.node.NodeStartException.class)
			.isThrownBy(() -> DqliteNode.builder(file).start())
			.isInstanceOf(NodeStartException.class)
			.satisfies((ex) -> assertThat(ex).hasMessage(ex.problem() + " " + ex.remedy()));
	}

	@Test
	void missingLeaderIsCaughtByItsFormerName() {
		// the node does not use TLS
		Cluster cluster = new Cluster(DqliteUrl.parse(node.url() + "?ssl=true&leaderTimeout=200ms"));
		assertThatExceptionOfType(io.github.dqlite4j.client.NoLeaderException.class)
			.isThrownBy(() -> new DatabaseBackup(cluster, BackupListener.NONE).run(this.directory.resolve("copy.db")))
			.isInstanceOf(NoLeaderException.class);
	}

	@Test
	void backupTakesNoPagesFromALog() throws IOException, SQLException {
		Sql.execute(node.connect(), "CREATE TABLE t (x)", "INSERT INTO t VALUES (1)");
		DatabaseBackup backup = new DatabaseBackup(new Cluster(DqliteUrl.parse(node.url())), BackupListener.NONE);
		assertThat(backup.run(this.directory.resolve("copy.db")).walFrames()).isZero();
	}

}
