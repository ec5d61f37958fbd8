package io.github.dqlite4j.engine;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.protocol.DatabaseName;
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
			.containsPattern("the database app has a damaged page in the file pages: \\d+");
		node.restart();
		node.awaitLog("restore the archive or a backup");
		assertThatIOException().isThrownBy(this::dump).withMessageContaining("if a page is damaged");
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
		NodeProcess node = this.nodes.start(1, 30);
		SimulatedDisk disk = this.nodes.disk(node);
		try (Connection connection = this.nodes.connect("app")) {
			disk.set(Trait.FAIL_READS, true);
			assertDamaged(() -> Sheets.read(connection, "true"));
			node.awaitLog("of its database app, because its file pages is damaged");
			disk.set(Trait.FAIL_READS, false);
			node.awaitLog("can read all its pages again");
			assertThat(this.nodes.usage().pages().isDamaged()).isFalse();
			assertThat(Sheets.read(connection, "true")).hasSize(30 * Sheets.PER_MEGABYTE);
		}
	}

	@Test
	void clusterOutlivesErrorsOfReadsOnAllMembers() throws Exception {
		this.nodes.startVoters(3, 40);
		try (Connection connection = this.nodes.connect("app")) {
			setOnAll(Trait.FAIL_READS, true);
			assertDamaged(() -> Sheets.read(connection, "true"));
			Sql.execute(connection, "CREATE TABLE meanwhile AS SELECT 1 AS n");
			setOnAll(Trait.FAIL_READS, false);
			assertThat(Sheets.read(connection, "true")).hasSize(40 * Sheets.PER_MEGABYTE);
		}
		assertNoneHasStopped();
	}

	@Test
	void singleNodeDropsABadFreePage() throws Exception {
		NodeProcess node = this.nodes.start(1, 8);
		try (Connection connection = this.nodes.connect("app")) {
			Sql.execute(connection, "CREATE TABLE other AS SELECT 'kept' AS v", "DROP TABLE sheet");
		}
		node.stop();
		assertThat(Sheets.damage(node.directory(), 300)).isPositive();
		node.restart();
		node.awaitLog("dropped 1 that were free");
		dump();
		node.stop();
		assertThat(StoppedNode.read(node.directory()).problems()).isEmpty();
		node.restart();
		try (Connection connection = this.nodes.connect("app")) {
			Sheets.create(connection, 8);
			assertThat(Sql.rows(connection, "SELECT v FROM other")).containsExactly("kept");
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	@Test
	void transactionThatMeetsADamagedPageGoesOnWhileTheThirdVoterIsDown() throws Exception {
		NodeProcess leader = this.nodes.startVoters(3, 40);
		this.nodes.follower().kill();
		assertThat(Sheets.damage(leader.directory(), 5000)).isPositive();
		try (Connection connection = this.nodes.connect("app")) {
			updateInOneBatch(connection);
			assertThat(Sql.rows(connection, "SELECT version FROM sheet WHERE id IN (1, 2, 5000)")).containsOnly("1");
		}
		assertMends(leader);
	}

	@Test
	void oneOfTwoVotersGetsThePageFromTheOther() throws Exception {
		NodeProcess damaged = this.nodes.startVoters(2, 40);
		assertThat(Sheets.damage(damaged.directory(), 5000)).isPositive();
		try (Connection connection = this.nodes.connect("app")) {
			assertThat(Sheets.read(connection, "id = 5000")).hasSize(1);
		}
		assertMends(damaged);
	}

	@Test
	void membersWithDifferentBadPagesMendEachOther() throws Exception {
		this.nodes.startVoters(3, 8);
		this.nodes.all.forEach(NodeProcess::kill);
		for (int i = 0; i < 3; i++) {
			assertThat(Sheets.damage(this.nodes.all.get(i).directory(), 100 + i)).isPositive();
			assertThat(Sheets.damage(this.nodes.all.get(i).directory(), 100 + (i + 1) % 3)).isPositive();
		}
		for (NodeProcess node : this.nodes.all) {
			node.restart();
		}
		for (NodeProcess node : this.nodes.all) {
			node.awaitLog("it has fetched 2 from other members");
		}
		try (Connection connection = this.nodes.connect("app")) {
			assertThat(Sheets.read(connection, "true")).hasSize(8 * Sheets.PER_MEGABYTE);
		}
		for (NodeProcess node : this.nodes.all) {
			assertMends(node);
		}
	}

	@Test
	void pageThatNoMemberHasCostsEachOneHandover() throws Exception {
		this.nodes.startVoters(3, 8);
		this.nodes.all.forEach(NodeProcess::kill);
		for (NodeProcess node : this.nodes.all) {
			assertThat(Sheets.damage(node.directory(), 100)).isPositive();
			node.restart();
		}
		// longer than the first two pauses between handovers
		Deadline watched = Deadline.after(Duration.ofSeconds(30));
		try (Connection connection = this.nodes.connect("app")) {
			Awaiting.until("the damage has lasted", () -> {
				assertDamaged(() -> Sheets.read(connection, "id = 100"));
				return watched.isOver() && handovers().stream().anyMatch((count) -> count > 0);
			});
		}
		assertThat(handovers()).allMatch((count) -> count <= 1);
	}

	/**
	 * No member has the version that a follower has lost. The branch is made between two
	 * changes of that page, and keeps a version of its own.
	 */
	@Test
	void followersPassTheChangesOfABadPage() throws Exception {
		NodeProcess leader = this.nodes.startVoters(3, 8);
		List<NodeProcess> followers = this.nodes.all.stream().filter((node) -> node != leader).toList();
		try (Connection connection = this.nodes.connect("app")) {
			for (int version = 1; version <= 20; version++) {
				Sql.execute(connection, Sheets.write(100, 2, 1, version));
				if (version == 10) {
					this.nodes.administration().copy(new DatabaseName("app"), new DatabaseName("branch"));
				}
			}
		}
		this.nodes.awaitCaughtUp();
		for (int i = 0; i < 2; i++) {
			followers.get(i).kill();
			assertThat(Sheets.damage(followers.get(i).directory(), 100 + i)).isPositive();
		}
		for (NodeProcess follower : followers) {
			follower.restart();
		}
		for (NodeProcess follower : followers) {
			follower.awaitLog("can read all its pages again");
			this.nodes.awaitCaughtUp();
			this.nodes.lead(follower);
			try (Connection app = this.nodes.connect("app"); Connection branch = this.nodes.connect("branch")) {
				assertThat(Sheets.read(app, "version > 0")).containsExactly("100|20", "101|20");
				assertThat(Sheets.read(branch, "version > 0")).containsExactly("100|10", "101|10");
			}
		}
		assertNoneHasStopped();
	}

	@Test
	void scrubFindsADamagedPageOfAFollower() throws Exception {
		this.nodes.startVoters(3, 70);
		NodeProcess follower = this.nodes.follower();
		follower.kill();
		assertThat(Sheets.damage(follower.directory(), 9000)).isPositive();
		follower.restart();
		assertMends(follower);
	}

	/**
	 * The snapshot has the page only in the draft of a large transaction. Without a
	 * leader, the node can't know that its log commits that draft.
	 */
	@Test
	void damageInADraftIsMendedOnceThatIsCommitted() throws Exception {
		this.nodes.startVoters(3, 0);
		NodeProcess follower = this.nodes.follower();
		int version = 0;
		do {
			assertThat(++version).as("tries for a snapshot with a draft").isLessThan(20);
			try (Connection connection = this.nodes.connect("app")) {
				Sql.execute(connection, Sheets.write(0, (16 + version) * Sheets.PER_MEGABYTE, 1, version));
			}
			this.nodes.awaitCaughtUp();
			this.nodes.all.forEach(NodeProcess::kill);
		}
		while (!restartsWithDraft(follower));
		follower.kill();
		assertThat(Sheets.damage(follower.directory(), "sheet 100 in version " + version + " ")).isPositive();
		follower.relaunch();
		follower.awaitLog("a large transaction of the database app has a damaged page");
		Awaiting.until("the scrub is far behind that page", () -> WatchedNode.status(follower,
				"scrubbed_bytes") > WatchedNode.status(follower, "data_bytes") + (10 << 20));
		restartOthers(follower);
		assertMends(follower);
	}

	/**
	 * Start a node alone, and the others too unless it has a draft.
	 */
	private boolean restartsWithDraft(NodeProcess node) {
		node.relaunch();
		boolean hasDraft = Awaiting.value("it answers", () -> WatchedNode.status(node, "draft_bytes"),
				(bytes) -> true) > 0;
		if (!hasDraft) {
			restartOthers(node);
		}
		return hasDraft;
	}

	private void restartOthers(NodeProcess running) {
		this.nodes.all.stream().filter((node) -> node != running).forEach(NodeProcess::relaunch);
		this.nodes.all.forEach(NodeProcess::awaitReady);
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

	/**
	 * Return how often each node has handed over, without the attempts that have failed.
	 */
	private List<Long> handovers() {
		Pattern handover = Pattern.compile("(?s)hands over, because.*?has stopped leading");
		return this.nodes.all.stream().map((node) -> handover.matcher(node.log()).results().count()).toList();
	}

	private void setOnAll(Trait trait, boolean isOn) throws IOException {
		for (NodeProcess node : this.nodes.all) {
			this.nodes.disk(node).set(trait, isOn);
		}
	}

	private void dump() throws Exception {
		Cluster cluster = new Cluster(DqliteUrl.parse(this.nodes.all.url("app")));
		try (DatabaseDump dump = DatabaseDump.open(cluster, false, Deadline.after(Awaiting.DEADLINE))) {
			dump.copy(cluster.options().database(), (name, length) -> OutputStream.nullOutputStream());
		}
	}

	private void assertMends(NodeProcess member) throws Exception {
		member.awaitLog("its file pages is damaged at byte");
		member.awaitLog("from other members, and dropped 0");
		assertNoneHasStopped();
		member.kill();
		assertThat(StoppedNode.read(member.directory()).problems()).isEmpty();
	}

	private void assertNoneHasStopped() {
		assertThat(this.nodes.all).noneMatch((node) -> node.log().contains("has stopped replicating"))
			.noneMatch((node) -> node.log().contains("joins it again"));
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
