package io.github.dqlite4j.engine;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.StoppedNode;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.SimulatedDisk;
import io.github.dqlite4j.testing.SimulatedDisk.Trait;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for damage to the page file. With 70 MB of data, a start does not read all pages.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class DamagedPageTests {

	@TempDir
	private Path directory;

	private PagedNodes nodes;

	@BeforeEach
	void prepare() {
		this.nodes = new PagedNodes(this.directory);
	}

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void singleNodeNamesTheDamageServesTheRestAndIsRestoredFromItsArchive() throws Exception {
		String archive = "file:" + Files.createDirectory(this.directory.resolve("archive"));
		NodeProcess node = this.nodes.start(1, 70, "--archive", archive);
		node.stop();
		assertThat(Sheets.damage(node.directory(), 5000)).isPositive();
		assertThat(String.join(" ", StoppedNode.read(node.directory()).problems()))
			.containsPattern("page \\d+ of its database app has a wrong checksum");
		node.restart();
		node.awaitLog("restore the archive or a backup");
		Cluster cluster = new Cluster(DqliteUrl.parse("jdbc:dqlite://" + node.address() + "/app"));
		try (DatabaseDump dump = DatabaseDump.open(cluster, false, Deadline.after(Awaiting.DEADLINE))) {
			assertThatIOException().isThrownBy(
					() -> dump.copy(cluster.options().database(), (name, length) -> OutputStream.nullOutputStream()))
				.withMessageContaining("if a page is damaged");
		}
		assertThat(this.nodes.usage().pages().isDamaged()).isTrue();
		try (Connection connection = this.nodes.connect("app")) {
			assertDamaged(() -> Sheets.read(connection, "true"));
			assertDamaged(() -> updateInOneBatch(connection));
			connection.rollback();
			connection.setAutoCommit(true);
			assertThat(Sheets.read(connection, "id IN (1, 2)")).containsExactly("1|0", "2|0");
			Sql.execute(connection, Sheets.write(1, 1, 1, 7));
		}
		node.stop();
		try (PagedNodes restored = new PagedNodes(this.directory.resolve("restored"))) {
			restored.start(1, 0, "--archive", archive, "--restore", "latest");
			try (Connection connection = restored.connect("app")) {
				assertThat(Sheets.read(connection, "true")).hasSize(70 * Sheets.PER_MEGABYTE).contains("1|7");
			}
		}
	}

	@Test
	void errorOfAReadEndsWhenTheDiskWorks() throws Exception {
		SimulatedDisk disk = this.nodes.disk(this.nodes.start(1, 30));
		try (Connection connection = this.nodes.connect("app")) {
			disk.set(Trait.FAIL_READS, true);
			assertDamaged(() -> Sheets.read(connection, "true"));
			disk.set(Trait.FAIL_READS, false);
			assertThat(Sheets.read(connection, "true")).hasSize(30 * Sheets.PER_MEGABYTE);
		}
	}

	@Test
	void transactionThatMeetsADamagedPageGoesOnWithTheNextLeader() throws Exception {
		NodeProcess leader = this.nodes.start(3, 40);
		assertThat(Sheets.damage(leader.directory(), 5000)).isPositive();
		try (Connection connection = this.nodes.connect("app")) {
			updateInOneBatch(connection);
			assertThat(Sql.rows(connection, "SELECT version FROM sheet WHERE id IN (1, 2, 5000)")).containsOnly("1");
		}
		assertRepairs(leader);
	}

	@Test
	void oneOfTwoVotersHandsOverAndIsRepairedWhenAThirdHasJoined() throws Exception {
		NodeProcess damaged = this.nodes.start(2, 40);
		Awaiting.until("both vote", () -> this.nodes.administration().members().get(1).role() == NodeRole.VOTER);
		assertThat(Sheets.damage(damaged.directory(), 5000)).isPositive();
		try (Connection connection = this.nodes.connect("app")) {
			Awaiting.until("the other voter answers", () -> Sheets.read(connection, "id = 5000").size() == 1);
		}
		damaged.awaitLog("run three voters");
		this.nodes.add();
		assertRepairs(damaged);
	}

	@Test
	void scrubFindsADamagedPageOfAFollower() throws Exception {
		this.nodes.start(3, 70);
		NodeProcess follower = this.nodes.follower();
		follower.kill();
		assertThat(Sheets.damage(follower.directory(), 9000)).isPositive();
		follower.restart();
		assertRepairs(follower);
	}

	/**
	 * The query comes long before the scrub reaches its page.
	 */
	@Test
	void scrubWritesACachedPageAgain() throws Exception {
		NodeProcess node = this.nodes.start(1, 200);
		Awaiting.until("the page is damaged ahead of the scrub", () -> {
			node.stop();
			node.restart();
			try (Connection connection = this.nodes.connect("app")) {
				assertThat(Sheets.read(connection, "id = 49000")).hasSize(1);
			}
			return this.nodes.usage().pages().scrubbed() < 100 << 20;
		});
		node.pause();
		assertThat(Sheets.damage(node.directory(), 49000)).isPositive();
		node.resume();
		node.awaitLog("has written them again from memory");
		node.stop();
		assertThat(StoppedNode.read(node.directory()).problems()).isEmpty();
	}

	@Test
	void deletedPageFileIsWrittenAgainAlthoughTheCacheLacksMostOfIt() throws Exception {
		NodeProcess node = this.nodes.start(1, 30);
		Files.delete(node.directory().resolve("pages"));
		node.awaitLog("has written all its data again");
		node.kill();
		node.restart();
		try (Connection connection = this.nodes.connect("app")) {
			assertThat(Sheets.read(connection, "true")).hasSize(30 * Sheets.PER_MEGABYTE);
		}
	}

	private void assertRepairs(NodeProcess member) throws Exception {
		member.awaitLog("its file pages is damaged at byte");
		member.awaitLog("joins it again as node");
		this.nodes.awaitCaughtUp();
		member.stop();
		assertThat(StoppedNode.read(member.directory()).problems()).isEmpty();
	}

	/**
	 * The driver sends the last update before it has the answer to the second.
	 */
	private static void updateInOneBatch(Connection connection) throws SQLException {
		connection.setAutoCommit(false);
		try (PreparedStatement update = connection
			.prepareStatement("UPDATE sheet SET version = version + 1 WHERE id = ?")) {
			for (int id : List.of(1, 5000, 2)) {
				update.setInt(1, id);
				update.addBatch();
			}
			update.executeBatch();
		}
		connection.commit();
	}

	private static void assertDamaged(ThrowingCallable statement) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(statement)
			.withMessageContaining("a page of the database app is damaged")
			.returns("XX001", SQLException::getSQLState);
	}

}
