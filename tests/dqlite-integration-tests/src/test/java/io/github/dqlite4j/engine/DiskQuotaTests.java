package io.github.dqlite4j.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.SimulatedDisk;
import io.github.dqlite4j.testing.SimulatedDisk.Trait;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.engine.Orders.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the quota of nodes whose data is on a disk.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class DiskQuotaTests {

	private static final String[] LARGE_MACHINE = { "--memory", "2GB", "--log-size", "512MB" };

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
	void smallDiskWarnsThenRefusesWhileDeletingWorks() throws Exception {
		NodeProcess node = this.nodes.start(1, 0);
		this.nodes.disk(node).resize(256);
		Awaiting.until("the quota follows the disk", () -> this.nodes.usage().quota() < 50 << 20);
		try (Connection connection = this.nodes.connect("app")) {
			for (int i = 0; this.nodes.usage().problem(null) == null; i++) {
				Sql.execute(connection, Sheets.write(i * Sheets.PER_MEGABYTE, Sheets.PER_MEGABYTE, 1, 0));
			}
			assertRefused("give all nodes more disk space", () -> Sheets.create(connection, 100));
			assertThat(this.nodes.usage().problem(null)).contains("the disk space of the smallest node");
			assertThat(this.nodes.usage().size()).isBetween(30L << 20, 55L << 20);

			node.kill();
			node.restart();
			Sql.execute(connection, "DELETE FROM sheet WHERE id < 1000", Sheets.write(100_000, 500, 1, 1));
			this.nodes.disk(node).resize(512);
			Awaiting.until("the quota grows", () -> this.nodes.usage().problem(null) == null);
			Sheets.create(connection, 60);
		}
		assertThat(node.log()).doesNotContain("nearly full");
	}

	@Test
	@Tag("slow")
	void smallestDiskCountsUntilItsNodeStops() throws Exception {
		this.nodes.start(3, 1);
		SimulatedDisk disk = this.nodes.disk(this.nodes.follower()).resize(160);
		Awaiting.until("the quota follows that disk", () -> this.nodes.usage().quota() < 20 << 20);
		try (Connection connection = this.nodes.connect("app")) {
			assertRefused("disk space", () -> Sheets.create(connection, 30));
			disk.resize(1);
			Awaiting.until("the others go on", () -> this.nodes.usage().quota() > 50 << 20);
			Sheets.create(connection, 30);
		}
	}

	@Test
	@Tag("slow")
	void logFollowsASmallDiskWhateverItsSetting() throws Exception {
		NodeProcess node = this.nodes.start(1, 0, LARGE_MACHINE);
		this.nodes.disk(node).resize(420);
		Awaiting.until("the quota follows the disk", () -> this.nodes.usage().quota() < 100 << 20);
		try (Connection connection = this.nodes.connect("app")) {
			Sheets.create(connection, 84);
			for (int version = 1; version <= 3; version++) {
				Sql.execute(connection, Sheets.write(0, 84 * Sheets.PER_MEGABYTE, 1, version));
			}
			assertThat(Sheets.read(connection, "version = 3")).hasSize(84 * Sheets.PER_MEGABYTE);
		}
		assertThat(node.log()).doesNotContain("nearly full");
	}

	@Test
	@Tag("slow")
	void nodeWhoseOwnLogHasFilledItsDiskMakesRoom() throws Exception {
		NodeProcess node = this.nodes.start(1, 10, LARGE_MACHINE);
		try (Connection connection = this.nodes.connect("app")) {
			for (int version = 1; version <= 12; version++) {
				Sql.execute(connection, Sheets.write(0, 10 * Sheets.PER_MEGABYTE, 1, version));
			}
			node.stop();
			// 130 MB of log, and 64 MB of reserve
			this.nodes.disk(node).resize(215);
			node.restart();
			node.awaitLog("starts without its reserve");
			Awaiting.until("it has room for that", () -> Files.exists(node.directory().resolve(DiskReserve.NAME)));
			assertThat(Sheets.read(connection, "version = 12")).hasSize(10 * Sheets.PER_MEGABYTE);
		}
	}

	@Test
	@Tag("slow")
	void transactionThatAFollowerHasNoRoomForIsRefused() throws Exception {
		NodeProcess leader = this.nodes.startVoters(3, 60);
		for (NodeProcess node : this.nodes.all) {
			this.nodes.disk(node).resize((node != leader) ? 230 : 600);
		}
		Awaiting.until("the quota follows their disks", () -> this.nodes.usage().quota() < 40 << 20);
		try (Connection connection = this.nodes.connect("app")) {
			assertRefused("the disk space of the smallest node has room for",
					() -> Sql.execute(connection, "UPDATE sheet SET version = 1"));
			assertThat(Sheets.read(connection, "version = 0")).hasSize(60 * Sheets.PER_MEGABYTE);
			for (int tenth = 1; tenth <= 10; tenth++) {
				Sql.execute(connection,
						"DELETE FROM sheet WHERE id % 4 = 0 AND id < " + tenth * 6 * Sheets.PER_MEGABYTE);
			}
			assertThat(Sheets.read(connection, "true")).hasSize(45 * Sheets.PER_MEGABYTE);
		}
		this.nodes.awaitCaughtUp();
		assertThat(this.nodes.all).noneMatch((node) -> node.log().contains("nearly full"));
	}

	@Test
	@Tag("slow")
	void smallTmpfsRefusesInsertsWhileDeletingWorks() throws Exception {
		NodeProcess node = this.nodes.start(1, 0, "--memory", "1GB", "--disk-reserve", "32MB");
		node.stop();
		this.nodes.disk(node).set(Trait.TMPFS, true).resize(160);
		node.restart();
		try (Connection connection = this.nodes.connect("app")) {
			assertRefused("give all nodes more disk space", () -> Sheets.create(connection, 160));
			Sql.execute(connection, "DELETE FROM sheet", Sheets.write(0, 500, 1, 1));
			assertThat(Sheets.read(connection, "true")).hasSize(500);
		}
		assertThat(node.log()).doesNotContain("nearly full", "is short of memory");
	}

	@Test
	@Tag("slow")
	void archiveGetsItsBaseAtTheQuotaOfASmallDisk() throws Exception {
		Path archive = Files.createDirectory(this.directory.resolve("archive"));
		NodeProcess node = this.nodes.start(1, 0, "--memory", "1GB", "--disk-reserve", "32MB", "--archive",
				"file:" + archive);
		this.nodes.disk(node).resize(160);
		Awaiting.until("the quota follows the disk", () -> this.nodes.usage().quota() < 40 << 20);
		try (Connection connection = this.nodes.connect("app")) {
			assertRefused("give all nodes more disk space", () -> Sheets.create(connection, 160));
		}
		node.stop();
		TemporaryDirectory.remove(archive);
		Files.createDirectory(archive);
		node.restart();
		try (Connection connection = this.nodes.connect("app")) {
			Sql.execute(connection, "DELETE FROM sheet WHERE id = 1");
		}
		Awaiting.until("the archive has a base", () -> {
			try (Stream<Path> files = Files.walk(archive)) {
				return files.anyMatch((file) -> file.getParent().endsWith("base"));
			}
		});
		assertThat(node.log()).doesNotContain("nearly full", "of free space to prepare an upload");
	}

	@Test
	@Tag("slow")
	void memberOnTmpfsKeepsTheQuotaOfItsMemory() throws Exception {
		this.nodes.start(3, 1);
		NodeProcess follower = this.nodes.follower();
		this.nodes.disk(follower).set(Trait.TMPFS, true);
		follower.kill();
		follower.restart();
		Awaiting.until("the quota follows its memory", () -> this.nodes.usage().quota() < 10 << 20);
		try (Connection connection = this.nodes.connect("app")) {
			assertRefused("give all nodes more memory", () -> Sheets.create(connection, 11));
		}
	}

}
