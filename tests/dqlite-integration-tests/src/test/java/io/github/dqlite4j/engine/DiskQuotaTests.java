package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.SimulatedDisk;
import io.github.dqlite4j.testing.SimulatedDisk.Trait;
import io.github.dqlite4j.testing.Sql;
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
