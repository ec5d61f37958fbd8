package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the edit {@code shortages} of the engine. Those that preload {@code shortage.c}
 * are tagged {@code cost}, because the sanitizers bring their own allocator.
 */
@Tag("slow")
class ShortageTests {

	private static final int REFUSALS = 0;

	private static final int REFUSES_THREADS = 1;

	private static final int LEAST_SIZE = 2;

	private static final int REFUSES_EACH_SITE = 3;

	private static final int CODE_START = 4;

	private static final int CODE_END = 5;

	private static final String DONE = "type 6";

	private final ClusterProcesses nodes = new ClusterProcesses();

	private final List<LongBuffer> orders = new ArrayList<>();

	private final List<String> acknowledged = new ArrayList<>();

	private final List<String> inDoubt = new ArrayList<>();

	private int writes;

	private String logSize = "1MB";

	@TempDir
	private Path directory;

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void commitsGoOnAfterALeakHasTakenAllDescriptors() throws Exception {
		NodeProcess node = start(1, false);
		List<Socket> leaked = new ArrayList<>();
		try (Connection connection = DriverManager.getConnection(url());
				Stream<Path> open = Files.list(Path.of("/proc/" + node.pid() + "/fd"))) {
			Sql.number(connection, "SELECT count(*) FROM t");
			String limit = limitDescriptors(node, Long.toString(open.count() + 10));
			NodeAddress address = NodeAddress.parse(node.address());
			for (int i = 0; i < 24; i++) {
				for (int j = 0; j < 15; j++) {
					leaked.add(new Socket(address.host(), address.port()));
				}
				write(connection, 2_000_000);
			}
			assertThat(this.acknowledged).as(node::log).hasSize(24);
			limitDescriptors(node, limit);
		}
		finally {
			for (Socket socket : leaked) {
				socket.close();
			}
		}
		node.awaitLog("has run out of file descriptors");
		assertRecovery();
	}

	/**
	 * With a limit of 0, not even a spare descriptor helps.
	 */
	@Test
	void othersGoOnWhileTheLeaderOrAFollowerHasNoDescriptors() throws Exception {
		start(3, false);
		for (boolean leads : List.of(true, false)) {
			NodeProcess node = leads ? this.nodes.leader() : follower();
			String limit = limitDescriptors(node, "0");
			commit(6, 400_000);
			node.awaitLog("has run out of file descriptors");
			limitDescriptors(node, limit);
			awaitAll();
		}
		assertRecovery();
	}

	/**
	 * Compressing a snapshot takes a buffer of 4 MB.
	 */
	@Test
	@Tag("cost")
	void commitsAreRefusedWhileTheLogWaits() throws Exception {
		NodeProcess node = start(1, true);
		order(LEAST_SIZE, 4_000_000);
		try (Connection connection = DriverManager.getConnection(url())) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> {
				while (this.writes < 5000) {
					Sql.execute(connection, insert(20_000));
					this.acknowledged.add(Integer.toString(this.writes));
				}
			}).withMessageContaining("was not applied").extracting(SQLException::getSQLState).isEqualTo("53100");
			write(connection, 1_500_000);
			assertThat(Sql.rows(connection, "SELECT id FROM t ORDER BY id")).isEqualTo(this.acknowledged);
		}
		node.awaitLog("has run out of memory");
		order(LEAST_SIZE, 0);
		assertRecovery();
	}

	@Test
	@Tag("cost")
	void valueOrCommitOrRowThatGetsNoMemoryIsNotApplied() throws Exception {
		// so that each commit is one entry
		this.logSize = "8MB";
		start(1, true);
		order(LEAST_SIZE, 3_000_000);
		for (String values : List.of("(-1, randomblob(4000000))",
				"(-2, randomblob(2000000)), (-3, randomblob(2000000))", "(-4, 0) RETURNING randomblob(2500000)")) {
			assertThatExceptionOfType(SQLException.class).as(values)
				.isThrownBy(() -> Sql.execute(url(), "INSERT INTO t VALUES " + values))
				.extracting(SQLException::getSQLState)
				.isEqualTo("53100");
			commit(1, 10);
		}
		order(LEAST_SIZE, 0);
		assertRecovery();
	}

	@Test
	@Tag("cost")
	void commitInPartsThatGetsNoMemoryIsNotApplied() throws Exception {
		NodeClient node = new NodeClient(TcpAddress.resolve(start(1, true).address()), Awaiting.DEADLINE);
		String insert = "INSERT INTO t SELECT -1, randomblob(100000) FROM (WITH RECURSIVE n(i) AS"
				+ " (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 40) SELECT i FROM n)";
		try (Connection connection = DriverManager.getConnection(url())) {
			connection.setAutoCommit(false);
			Awaiting.until("the log takes parts", () -> node.logFormat().current() == LogFormat.BUNDLED);
			Sql.execute(connection, insert);
			order(LEAST_SIZE, 1_000_000);
			assertThatExceptionOfType(SQLException.class).isThrownBy(connection::commit)
				.withMessageContaining("a large transaction on the database app is rolled back")
				.withMessageContaining("short of memory")
				.returns("53100", SQLException::getSQLState);
		}
		order(LEAST_SIZE, 0);
		assertRecovery();
	}

	/**
	 * The first commit with three voters asks for 2 MB to find its changed bytes.
	 */
	@Test
	@Tag("cost")
	void leaderWithoutMemoryForChangesSendsWholePages() throws Exception {
		NodeClient first = new NodeClient(TcpAddress.resolve(start(1, true).address()), Awaiting.DEADLINE);
		Awaiting.until("the log takes changes", () -> first.logFormat().current() == LogFormat.BUNDLED);
		start(3, true);
		order(LEAST_SIZE, 2_000_000);
		commit(1, 10);
		assertThat(this.orders).anyMatch((order) -> order.get(REFUSALS) > 0);
		order(LEAST_SIZE, 0);
		assertRecovery();
	}

	/**
	 * The nodes accept, commit, replicate, take snapshots, send one to a follower, and
	 * elect.
	 */
	@Test
	@Tag("cost")
	void clusterOutlivesAFailureOfEachAllocation() throws Exception {
		start(3, true);
		order(REFUSES_EACH_SITE, 1);
		commit(5, 10);
		NodeProcess behind = follower();
		behind.pause();
		commit(10, 400_000);
		behind.resume();
		awaitAll();
		lead(behind);
		commit(2, 1_500_000);
		order(REFUSES_EACH_SITE, 0);
		assertThat(this.orders).allSatisfy((order) -> assertThat(order.get(REFUSALS)).isGreaterThan(20));
		assertRecovery();
	}

	@Test
	@Tag("cost")
	void statementsRunAlthoughNoThreadStarts() throws Exception {
		NodeProcess node = start(1, true);
		order(REFUSES_THREADS, 1);
		List<RawClient> clients = new ArrayList<>();
		try {
			while (this.orders.get(0).get(REFUSALS) == 0) {
				assertThat(clients).hasSizeLessThan(10);
				RawClient client = new RawClient(node.address()).open("app");
				clients.add(client);
				assertThat(client.exec("UPDATE t SET v = (SELECT count(*) FROM t)")).isEqualTo(DONE);
				client.sendQuery("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n");
			}
			commit(2, 400_000);
		}
		finally {
			for (RawClient client : clients) {
				client.close();
			}
		}
		order(REFUSES_THREADS, 0);
		assertRecovery();
	}

	@Test
	@Tag("cost")
	void startWithoutThreadsIsAnError() throws Exception {
		Program program = preloaded();
		order(REFUSES_THREADS, 1);
		NodeProcess node = launch(program);
		node.awaitEnd();
		assertThat(node.log()).containsPattern("the engine can't start \\d+ threads");
		assertThat(node.exitStatus()).isEqualTo(1);
		order(REFUSES_THREADS, 0);
		node.restart();
		assertThat(Sql.number(url(), "SELECT 1")).isOne();
	}

	private NodeProcess start(int count, boolean preloads) throws Exception {
		for (int i = this.nodes.size(); i < count; i++) {
			NodeProcess node = launch(preloads ? preloaded() : Program.NODE).awaitReady();
			if (preloads) {
				String[] code = Files.readAllLines(Path.of("/proc/" + node.pid() + "/maps"))
					.stream()
					.filter((line) -> line.matches(".* r-xp .*libdqlite.*"))
					.findFirst()
					.orElseThrow()
					.split("[- ]");
				this.orders.get(i)
					.put(CODE_START, Long.parseLong(code[0], 16))
					.put(CODE_END, Long.parseLong(code[1], 16));
			}
		}
		this.nodes.awaitVoters();
		Awaiting.until("there is a table", () -> {
			Sql.execute(url(), "CREATE TABLE IF NOT EXISTS t (id, v)");
			return true;
		});
		return this.nodes.get(0);
	}

	private NodeProcess launch(Program program) throws IOException {
		return this.nodes.launch(program, this.directory.resolve("node" + this.nodes.size()), "--log-size",
				this.logSize);
	}

	private Program preloaded() throws IOException {
		Path own = Files.createTempDirectory(this.directory, "shortage");
		Path file = Files.write(own.resolve("orders"), new byte[(CODE_END + 1) * Long.BYTES]);
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
			this.orders.add(channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size())
				.order(ByteOrder.nativeOrder())
				.asLongBuffer());
		}
		return Program.NODE
			.wrappedBy(List.of("env", "SHORTAGE=" + file, "LD_PRELOAD=" + PreloadedLibrary.compile("shortage", own)));
	}

	private void order(int what, long value) {
		this.orders.forEach((order) -> order.put(what, value));
	}

	/**
	 * Set the soft limit, and return the one before.
	 */
	private static String limitDescriptors(NodeProcess node, String limit) throws Exception {
		String limits = Files.readString(Path.of("/proc/" + node.pid() + "/limits"));
		assertThat(new ProcessBuilder("prlimit", "--pid=" + node.pid(), "--nofile=" + limit + ":").start().waitFor())
			.isZero();
		return limits.replaceFirst("(?s).*Max open files +(\\d+).*", "$1");
	}

	/**
	 * Write until so many more rows are acknowledged.
	 */
	private void commit(int rows, int size) {
		int goal = this.acknowledged.size() + rows;
		Awaiting.until("the rows are written", () -> {
			assertAlive();
			try (Connection connection = DriverManager.getConnection(url())) {
				write(connection, size);
			}
			return this.acknowledged.size() == goal;
		});
	}

	private void write(Connection connection, int size) {
		try {
			Sql.execute(connection, insert(size));
			this.acknowledged.add(Integer.toString(this.writes));
		}
		catch (SQLException ex) {
			if ("08007".equals(ex.getSQLState())) {
				this.inDoubt.add(Integer.toString(this.writes));
			}
		}
	}

	private String insert(int size) {
		return "INSERT INTO t VALUES (" + ++this.writes + ", randomblob(" + size + "))";
	}

	/**
	 * Writing works again without a restart. Each node has all acknowledged rows and no
	 * refused one, also in its files.
	 */
	private void assertRecovery() {
		commit(1, 10);
		awaitAll();
		this.nodes.forEach(NodeProcess::kill);
		this.nodes.forEach(NodeProcess::relaunch);
		this.nodes.forEach(NodeProcess::awaitReady);
		for (NodeProcess node : this.nodes) {
			lead(node);
			Awaiting.until("the rows are read", () -> {
				assertThat(Sql.rows(url(), "SELECT id FROM t ORDER BY id"))
					.filteredOn((id) -> !this.inDoubt.contains(id))
					.isEqualTo(this.acknowledged);
				assertThat(Sql.rows(url(), "PRAGMA integrity_check")).containsExactly("ok");
				return true;
			});
		}
	}

	private void awaitAll() {
		for (NodeProcess node : this.nodes) {
			Awaiting.until(node + " has caught up", () -> {
				assertAlive();
				return RaftView.status(this.nodes.leader()).applied() <= RaftView.status(node).applied();
			});
		}
	}

	private void assertAlive() {
		for (NodeProcess node : this.nodes) {
			assertThat(node.isAlive()).as(node::log).isTrue();
			assertThat(node.log()).doesNotContain("has stopped replicating");
		}
	}

	private void lead(NodeProcess node) {
		assertAlive();
		this.nodes.transferLeadershipTo(node);
		assertAlive();
	}

	private NodeProcess follower() throws IOException {
		return this.nodes.get((this.nodes.leader() != this.nodes.get(2)) ? 2 : 1);
	}

	private String url() {
		return this.nodes.url("app");
	}

}
