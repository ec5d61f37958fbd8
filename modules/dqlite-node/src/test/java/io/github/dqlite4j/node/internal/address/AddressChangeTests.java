package io.github.dqlite4j.node.internal.address;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a node that is started with another configured address.
 */
class AddressChangeTests {

	@TempDir
	private Path directory;

	private DqliteNode.Builder atNewAddress(String name) throws Exception {
		return DqliteNode.builder(this.directory.resolve(name)).address(FreePort.address());
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

	@Test
	void onlyMemberMovesWithItsData() throws Exception {
		try (DqliteNode node = atNewAddress("one").start()) {
			Sql.execute(url(node), "CREATE TABLE t (x)", "INSERT INTO t VALUES (1)");
		}
		String moved = FreePort.address();
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("one")).address(moved).start()) {
			assertThat(node.members()).containsExactly(new NodeInfo(node.id(), moved, NodeRole.VOTER));
			Sql.execute(url(node), "INSERT INTO t VALUES (2)");
		}
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("one")).start()) {
			assertThat(node.address()).isEqualTo(moved);
			assertThat(Sql.number(url(node), "SELECT sum(x) FROM t")).isEqualTo(3);
		}
	}

	@Test
	@Tag("slow")
	void othersJoinANodeThatHasMovedAfterASnapshot() throws Exception {
		try (DqliteNode node = atNewAddress("one").snapshots(8, 8).start()) {
			Sql.execute(url(node), "CREATE TABLE t (x)");
			insert(node, 40);
		}
		atNewAddress("one").start().close();
		DqliteNode first = atNewAddress("one").start();
		try (first;
				DqliteNode second = atNewAddress("two").join(List.of(first.address())).start();
				DqliteNode third = atNewAddress("three").join(List.of(first.address())).start()) {
			first.close();
			Sql.execute(url(second), "INSERT INTO t VALUES (1)");
			assertThat(Sql.number(url(third), "SELECT count(*) FROM t")).isEqualTo(41);
		}
	}

	/**
	 * The node takes a snapshot right after the entry with its new address.
	 */
	@Test
	void keepsASnapshotThatEndsWithTheMove() throws Exception {
		// only an election raises the term above the 1 that the engine gives this entry
		try (DqliteNode first = atNewAddress("one").snapshots(4, 4).start();
				DqliteNode second = atNewAddress("two").snapshots(4, 4).join(List.of(first.address())).start()) {
			Sql.execute(url(first), "CREATE TABLE t (x)");
			first.leave(Awaiting.DEADLINE);
			insert(second, 20);
		}
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("two")).start()) {
			insert(node, 20);
		}
		long snapshot = StoppedNode.read(this.directory.resolve("two")).last().index() + 1;
		try (DqliteNode node = atNewAddress("two").snapshots(4, 4).start()) {
			Awaiting.until("a snapshot is taken and kept",
					() -> StoppedNode.read(node.dataDirectory()).state().snapshot().index() >= snapshot);
		}
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("two")).start()) {
			assertThat(Sql.number(url(node), "SELECT count(*) FROM t")).isEqualTo(40);
		}
	}

	private static void insert(DqliteNode node, int rows) throws Exception {
		Sql.execute(url(node), Collections.nCopies(rows, "INSERT INTO t VALUES (1)").toArray(String[]::new));
	}

	@Test
	@Tag("slow")
	void voterStaysAtItsAddress() throws Exception {
		try (DqliteNode first = atNewAddress("one").start()) {
			assertStays(atNewAddress("two").join(List.of(first.address())).start());
		}
	}

	/**
	 * The log of a spare is empty, like that of a node that has joined no cluster.
	 */
	@Test
	@Tag("slow")
	void spareStaysAtItsAddress() throws Exception {
		try (DqliteNode first = atNewAddress("one").voters(1).standbys(0).start()) {
			assertStays(atNewAddress("two").voters(1).standbys(0).join(List.of(first.address())).start());
		}
	}

	private void assertStays(DqliteNode member) throws Exception {
		member.close();
		Path data = member.dataDirectory();
		NodeIdentity before = new IdentityFile(data).read();
		String other = FreePort.address();
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> DqliteNode.builder(data).address(other).start())
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.ADDRESS_CHANGED);
				assertThat(ex.problem()).contains(data.toString(), member.address(), other, "a cluster of 2 nodes");
				assertThat(ex.remedy()).contains(member.address(), "dqlite remove", "dqlite recover");
			});
		assertThat(new IdentityFile(data).read()).isEqualTo(before);
		try (DqliteNode again = DqliteNode.builder(data).address(member.address()).start()) {
			assertThat(again.members()).hasSize(2);
		}
	}

}
