package io.github.dqlite4j.node;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A node stops before its disk is full and restarts when space is free. The free space is
 * simulated, the reserve is real.
 */
@Tag("slow")
class NearlyFullDiskTests {

	private static final long MEBIBYTE = 1024L * 1024;

	private static final long RESERVE = 32 * MEBIBYTE;

	private static final long PLENTY = 1024 * MEBIBYTE;

	private final AtomicLong left = new AtomicLong(PLENTY);

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	@TempDir
	private Path directory;

	@AfterEach
	void stopNodes() {
		Collections.reverse(this.nodes);
		this.nodes.close();
	}

	@Test
	void leaderHandsOverAndStopsUntilSpaceIsFree() throws Exception {
		DqliteNode founder = start("a", this.left);
		DqliteNode second = start("b", new AtomicLong(PLENTY));
		DqliteNode third = start("c", new AtomicLong(PLENTY));
		Sql.execute(url(), "CREATE TABLE entry (id INTEGER PRIMARY KEY)", "INSERT INTO entry VALUES (1)");
		this.left.set(RESERVE / 2 - 1);
		Awaiting.until("the founder stops", () -> !founder.isRunning() && refuses(founder));
		assertThat(founder.problem()).contains("only 15 MB were left", "when 64 MB are free");
		assertThat(reserveOf(founder)).doesNotExist();
		// no election: one of the others leads at once
		assertThat(List.of(second, third))
			.anySatisfy((node) -> assertThat(WireProbe.leaderAt(node.address())).isEqualTo(node.address()));
		Sql.execute(url(), "INSERT INTO entry VALUES (2)");
		this.left.set(2 * RESERVE);
		Awaiting.until("the founder runs again", founder::isRunning);
		assertThat(founder.problem()).isNull();
		assertThat(reserveOf(founder)).hasSize(RESERVE);
		Awaiting.until("the founder follows", () -> !WireProbe.leaderAt(founder.address()).isEmpty());
		second.close();
		assertThat(Sql.number(url(), "SELECT count(*) FROM entry")).isEqualTo(2);
	}

	@Test
	void singleNodeKeepsItsData() throws Exception {
		DqliteNode node = start("a", this.left);
		Sql.execute(url(), "CREATE TABLE entry (id INTEGER PRIMARY KEY)", "INSERT INTO entry VALUES (1)");
		this.left.set(0);
		Awaiting.until("the node stops", () -> !node.isRunning() && refuses(node));
		this.left.set(PLENTY);
		Awaiting.until("the node runs again", node::isRunning);
		assertThat(Sql.number(url(), "SELECT count(*) FROM entry")).isEqualTo(1);
		Sql.execute(url(), "INSERT INTO entry VALUES (2)");
		assertThat(Sql.number(url(), "SELECT count(*) FROM entry")).isEqualTo(2);
	}

	@Test
	void staysStoppedUntilEnoughSpaceIsFree() throws Exception {
		DqliteNode node = start("a", this.left);
		this.left.set(0);
		Awaiting.until("the node stops", () -> !node.isRunning() && refuses(node));
		this.left.set(2 * RESERVE - 1);
		assertThat(Awaiting.holdsWithin(Duration.ofSeconds(1), node::isRunning)).isFalse();
		this.left.set(2 * RESERVE);
		Awaiting.until("the node runs again", node::isRunning);
	}

	@Test
	void reportsWhyItCannotRestart() throws Exception {
		DqliteNode node = start("a", this.left);
		this.left.set(0);
		Awaiting.until("the node stops", () -> !node.isRunning() && refuses(node));
		TcpAddress endpoint = TcpAddress.resolve(node.address());
		try (ServerSocket taken = new ServerSocket(endpoint.port(), 1, endpoint.host())) {
			this.left.set(PLENTY);
			Awaiting.until("the node can't listen on " + taken,
					() -> String.valueOf(node.problem()).contains("can't be started again"));
			assertThat(node.problem()).contains(node.address());
		}
		Awaiting.until("the node runs again", node::isRunning);
	}

	@Test
	void canBeClosedWhileStopped() throws Exception {
		DqliteNode node = start("a", this.left);
		this.left.set(0);
		Awaiting.until("the node stops", () -> !node.isRunning() && refuses(node));
		node.close();
		this.left.set(PLENTY);
		assertThat(start("a", this.left).id()).isEqualTo(node.id());
		assertThat(node.isRunning()).isFalse();
	}

	@Test
	void cannotLeaveItsClusterWhileStopped() throws Exception {
		DqliteNode node = start("a", this.left);
		this.left.set(0);
		Awaiting.until("the node stops", () -> !node.isRunning() && refuses(node));
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> node.leave(Duration.ofSeconds(10)))
			.withMessageContaining("could not leave its cluster: it was stopped because only 0 MB were left");
		this.left.set(PLENTY);
		assertThat(start("a", this.left).id()).isEqualTo(node.id());
	}

	@Test
	void createsNoFilesIfTheDiskIsTooFullForItsFirstStart() {
		this.left.set(2 * RESERVE - 1);
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> start("a", this.left))
			.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.DISK_FULL));
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void keepsItsReserveWhileClosed() throws Exception {
		DqliteNode node = start("a", this.left);
		node.close();
		this.left.set(RESERVE / 2);
		assertThat(start("a", this.left).isRunning()).isTrue();
	}

	@Test
	void runsOnAnyDiskWithoutAReserve() throws Exception {
		start("a", this.left).close();
		this.left.set(0);
		DqliteNode node = this.nodes
			.keep(DqliteNode.builder(this.directory.resolve("a")).diskReserve(0).start((path) -> this.left::get));
		assertThat(reserveOf(node)).doesNotExist();
		assertThat(Awaiting.holdsWithin(Duration.ofSeconds(1), () -> !node.isRunning())).isFalse();
	}

	@Test
	void keepsRunningIfTheFreeSpaceIsUnknown() throws Exception {
		AtomicLong asked = new AtomicLong();
		DqliteNode node = this.nodes
			.keep(DqliteNode.builder(this.directory.resolve("a")).diskReserve(RESERVE).start((path) -> () -> {
				if (asked.getAndIncrement() == 0) {
					return PLENTY;
				}
				throw new IOException("Stale file handle");
			}));
		Awaiting.until("the disk was asked some times", () -> asked.get() > 5);
		assertThat(node.isRunning()).isTrue();
	}

	private DqliteNode start(String name, AtomicLong space) throws NodeStartException {
		DqliteNode.Builder builder = DqliteNode.builder(this.directory.resolve(name)).diskReserve(RESERVE);
		if (!this.nodes.isEmpty() && !name.equals("a")) {
			builder.join(List.of(this.nodes.get(0).address()));
		}
		DqliteNode node = this.nodes.keep(builder.start((path) -> space::get));
		node.holdBackWritersOf("disk");
		return node;
	}

	private static Path reserveOf(DqliteNode node) {
		return node.dataDirectory().resolve(DiskReserve.NAME);
	}

	private static boolean refuses(DqliteNode node) throws NodeStartException {
		TcpAddress endpoint = TcpAddress.resolve(node.address());
		try (Socket socket = new Socket(endpoint.host(), endpoint.port())) {
			return !socket.isConnected();
		}
		catch (IOException ex) {
			// not listening
			return true;
		}
	}

	private String url() {
		return "jdbc:dqlite://" + this.nodes.addressList() + "/disk";
	}

}
