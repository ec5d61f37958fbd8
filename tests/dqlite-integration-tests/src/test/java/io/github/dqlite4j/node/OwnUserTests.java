package io.github.dqlite4j.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.NodePassword;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.DevelopmentNodeMain;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.RefusedIo;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests that a node without a secret, and its files, are only for its own user and root.
 * The tests with other users need root.
 */
@Tag("slow")
class OwnUserTests {

	private static final int OWNER = 4241;

	private static final int STRANGER = 4242;

	private static final String REFUSAL = "admits only its own user and root";

	private static final String WARNING = "has refused a connection";

	@TempDir
	private Path directory;

	private final List<NodeProcess> nodes = new ArrayList<>();

	@AfterEach
	void endNodes() {
		this.nodes.forEach(NodeProcess::close);
	}

	@ParameterizedTest
	@CsvSource({ "ENGINE, 127.0.0.1", "ENGINE, [::1]", "DEVELOPMENT, 127.0.0.1", "DEVELOPMENT, [::1]" })
	void refusesAnotherUser(Kind kind, String host) throws Exception {
		assumeTrue(canListenOn(host), "This machine has no " + host);
		NodeProcess node = start(kind, as(OWNER), "--address", host + ":" + FreePort.next());
		Sql.execute(url(node.address()), "CREATE TABLE t (a int)");

		// a socket of Java is of IPv6, with a mapped address, unless it is told otherwise
		assertThat(insertAs(STRANGER, node.address(), false)).contains("SQLNonTransientConnectionException", REFUSAL,
				"secret");
		assertThat(insertAs(OWNER, node.address(), false)).contains("inserted");
		assertThat(Sql.number(url(node.address()), "SELECT count(*) FROM t")).isOne();
		if (!host.contains(":")) {
			assertThat(insertAs(STRANGER, node.address(), true)).contains(REFUSAL);
			assertThat(insertAs(OWNER, node.address(), true)).contains("inserted");
		}
		node.awaitLog(WARNING);
		assertThat(node.log()).containsOnlyOnce(WARNING).contains("of the user " + STRANGER);
		assertThat(node.directory().resolve(NodePassword.FILE)).doesNotExist();
	}

	@Test
	void nodeOfAnotherUserCannotJoin() throws Exception {
		NodeProcess first = start(Kind.ENGINE, List.of());
		try (NodeProcess second = NodeProcess.launch(Program.NODE.wrappedBy(as(STRANGER)),
				this.directory.resolve("second"),
				List.of("--address", FreePort.address(), "--join", first.address(), "--join-timeout", "2s"))) {
			second.awaitEnd();
			assertThat(second.log()).contains(REFUSAL);
		}
	}

	@Test
	void plainAdmitsAnotherUser() throws Exception {
		NodeIdentity identity = new NodeIdentity(NodeIdentity.FOUNDER, FreePort.address(), false,
				NodeIdentity.State.MEMBER);
		Path data = Files.createDirectory(this.directory.resolve("engine"));
		NativeNode engine = new NodeLauncher(EngineLoader.shared().load(null), NodeOptions.of(data),
				PlainTransport.forEverybody())
			.launch(data, identity, TcpAddress.resolve(identity.address()));
		try (engine;
				DevelopmentNode development = DevelopmentNode.start(this.directory.resolve("development"), null, null,
						true)) {
			for (String address : List.of(identity.address(), development.address())) {
				Sql.execute(url(address), "CREATE TABLE t (a int)");
				assertThat(insertAs(STRANGER, address, false)).contains("inserted");
			}
		}
	}

	/**
	 * The kernel shows such a socket as root's, whoever has made it.
	 */
	@ParameterizedTest
	@EnumSource
	void requestsOfAClosedSocketDoNotRun(Kind kind) throws Exception {
		NodeProcess node = start(kind, List.of());
		Sql.execute(url(node.address()), "CREATE TABLE t (a int)");
		node.pause();
		try (RawClient closed = new RawClient(node.address())) {
			closed.send(3, RawClient.text("app"), RawClient.words(0), RawClient.text("volatile"));
			closed.sendExec("INSERT INTO t VALUES (1)");
		}
		try (RawClient waiting = new RawClient(node.address())) {
			waiting.send(3, RawClient.text("app"), RawClient.words(0), RawClient.text("volatile"));
			waiting.sendExec("INSERT INTO t VALUES (2)");
			node.resume();
			waiting.receive();
			waiting.receive();
		}
		assertThat(Sql.rows(url(node.address()), "SELECT a FROM t")).containsExactly("2");
	}

	@ParameterizedTest
	@EnumSource
	void passwordAdmitsWhereTheSystemNamesNoUser(Kind kind) throws Exception {
		NodeProcess node = start(kind, sandbox());
		Path file = node.directory().resolve(NodePassword.FILE);
		assertThat(mode(file)).isEqualTo("rw-------");
		Sql.execute(url(node.address()), "CREATE TABLE t (a int)");
		assertThat(node.log()).doesNotContain(WARNING);

		try (RawClient guessing = new RawClient(node.address())) {
			assertThat(guessing.receive()).contains("failure 23", REFUSAL);
			guessing.sendBytes("0".repeat(NodePassword.LENGTH).getBytes(StandardCharsets.US_ASCII));
			guessing.sendBytes(RawClient.words(1));
			guessing.send(3, RawClient.text("app"), RawClient.words(0), RawClient.text("volatile"));
			guessing.sendExec("DROP TABLE t");
			guessing.hangUp();
			assertThatIOException().isThrownBy(guessing::receive);
		}
		node.awaitLog(WARNING);
		assertThat(Sql.number(url(node.address()), "SELECT count(*) FROM t")).isZero();

		String first = Files.readString(file);
		node.kill();
		node.restart();
		assertThat(Files.readString(file)).isNotEqualTo(first);
		assertThat(Sql.number(url(node.address()), "SELECT count(*) FROM t")).isZero();

		// as for a user who can't read it
		Files.delete(file);
		assertThatExceptionOfType(SQLNonTransientConnectionException.class)
			.isThrownBy(() -> Sql.execute("jdbc:dqlite://" + node.address() + "/other", "SELECT 1"))
			.withMessageContainingAll(REFUSAL, "secret");
	}

	@Test
	void applicationReachesItsSeparateNodeByThePassword() throws Exception {
		List<String> command = new ArrayList<>(sandbox());
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		Path java = Files.writeString(this.directory.resolve("java"),
				"#!/bin/sh\nexec '" + String.join("' '", command) + "' \"$@\"\n");
		Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
		try (SupervisedNode node = SupervisedNode.builder(this.directory.resolve("node")).java(java).start()) {
			assertThat(node.dataDirectory().resolve(NodePassword.FILE)).exists();
			assertThat(Sql.number(url(node.address()), "SELECT 7")).isEqualTo(7);
		}
	}

	@Test
	void passwordIsSentToNoOtherAddress() throws Exception {
		NodeProcess node = start(Kind.ENGINE, sandbox());
		try (CuttingProxy other = new CuttingProxy(node.address())) {
			assertThatExceptionOfType(SQLNonTransientConnectionException.class)
				.isThrownBy(() -> Sql.execute(url(other.address()), "SELECT 1"))
				.withMessageContaining(REFUSAL);
		}
	}

	@Test
	void connectionsWithoutThePasswordLeaveRoomAndEndWithTheNode() throws Exception {
		NodeProcess node = start(Kind.ENGINE, sandbox(), "--max-connections", "8");
		NodeAddress address = NodeAddress.parse(node.address());
		List<Socket> silent = new ArrayList<>();
		try {
			for (int i = 0; i < 200; i++) {
				silent.add(new Socket(address.host(), address.port()));
			}
			assertThat(Sql.number(url(node.address()), "SELECT 7")).isEqualTo(7);
			silent.get(0).setSoTimeout((int) Awaiting.DEADLINE.toMillis());
			assertThat(silent.get(0).getInputStream().readAllBytes()).asString().contains(REFUSAL);
			node.stop();
			assertThat(node.exitStatus()).isEqualTo(143);
			assertThat(node.log()).doesNotContain("has not stopped");
			assertThat(node.directory().resolve(NodePassword.FILE)).doesNotExist();
		}
		finally {
			for (Socket socket : silent) {
				socket.close();
			}
		}
	}

	@Test
	void nodesWithPasswordsFormACluster() throws Exception {
		Program program = Program.NODE.wrappedBy(sandbox());
		try (ClusterProcesses cluster = new ClusterProcesses()) {
			for (int i = 0; i < 3; i++) {
				cluster.launch(program, this.directory.resolve("node" + i)).awaitReady();
			}
			cluster.awaitVoters();
			String url = url(cluster.addressList());
			Sql.execute(url, "CREATE TABLE t (a int)", "INSERT INTO t VALUES (7)");
			cluster.leader().kill();
			assertThat(Sql.number(url, "SELECT a FROM t")).isEqualTo(7);
		}
	}

	/**
	 * The node's own user has no number there, and neither has any other.
	 */
	@ParameterizedTest
	@EnumSource
	void userNamespaceWithoutNumbersNeedsThePassword(Kind kind) throws Exception {
		NodeProcess node = start(kind, assumeRuns(List.of("unshare", "--user")));
		assertThat(Sql.number(url(node.address()), "SELECT 7")).isEqualTo(7);
		try (RawClient client = new RawClient(node.address())) {
			assertThat(client.request(0, RawClient.words(0))).contains(REFUSAL);
		}
	}

	@ParameterizedTest
	@EnumSource
	void filesAreTheOwnersAlone(Kind kind) throws Exception {
		NodeProcess node = start(kind, List.of("sh", "-c", "umask 0 && exec \"$@\"", "sh"));
		try (Connection connection = DriverManager.getConnection(url(node.address()))) {
			Sql.execute(connection, "CREATE TABLE t (a int)");
			assertThat(openToOthers(node.directory())).isEmpty();
			node.kill();
		}
		for (Path file : walk(node.directory())) {
			Files.setPosixFilePermissions(file,
					PosixFilePermissions.fromString(Files.isDirectory(file) ? "rwxr-xr-x" : "rw-r--r--"));
		}
		node.restart();
		assertThat(openToOthers(node.directory())).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void directoryWithOtherFilesKeepsItsMode(Kind kind) throws Exception {
		Path data = Files.createDirectory(this.directory.resolve("node"));
		Path page = Files.createFile(data.resolve("index.html"));
		Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
		Files.setPosixFilePermissions(page, PosixFilePermissions.fromString("rw-r--r--"));
		NodeProcess node = start(kind, List.of());
		try (Connection connection = DriverManager.getConnection(url(node.address()))) {
			Sql.execute(connection, "CREATE TABLE t (a int)");
			assertThat(openToOthers(data)).containsExactlyInAnyOrder(data, page);
		}
	}

	@Test
	void developmentNodeStaysOnLoopback() {
		Path data = this.directory.resolve("node");
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> DevelopmentNode.start(data, "127.0.0.1:9001", "0.0.0.0:9001"))
			.withMessageContainingAll("0.0.0.0:9001", "loopback", "secret=plain");
		assertThat(data).doesNotExist();
	}

	private NodeProcess start(Kind kind, List<String> wrapper, String... arguments) {
		Program program = (kind == Kind.ENGINE) ? Program.NODE : Program.of(DevelopmentNodeMain.class.getName());
		NodeProcess node = NodeProcess.launch(program.wrappedBy(wrapper), this.directory.resolve("node"),
				List.of(arguments));
		this.nodes.add(node);
		return node.awaitReady();
	}

	private List<String> sandbox() throws IOException {
		return new RefusedIo(this.directory).answer(RefusedIo.Call.SOCKET_OWNER, RefusedIo.Errno.EPERM).wrapper();
	}

	private String insertAs(int user, String address, boolean onlyIpv4) throws Exception {
		try (JavaProcess client = JavaProcess.start(Files.createTempFile(this.directory, "client", ".log"), as(user),
				List.of("-Djava.net.preferIPv4Stack=" + onlyIpv4, "-cp", System.getProperty("java.class.path"),
						Client.class.getName(), url(address)))) {
			return client.awaitEnd();
		}
	}

	/**
	 * The process keeps root's access to files, because the class path is in root's home.
	 */
	private static List<String> as(int user) throws InterruptedException {
		return assumeRuns(List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups",
				"--securebits=+no_setuid_fixup", "--inh-caps=+dac_override", "--ambient-caps=+dac_override"));
	}

	private static List<String> assumeRuns(List<String> wrapper) throws InterruptedException {
		List<String> command = new ArrayList<>(List.of("env"));
		command.addAll(wrapper);
		command.add("true");
		try {
			assumeTrue(new ProcessBuilder(command).start().waitFor() == 0, "This user can't run " + wrapper);
			return wrapper;
		}
		catch (IOException ex) {
			throw new AssertionError(ex);
		}
	}

	private static boolean canListenOn(String host) {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(host))) {
			return socket.isBound();
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static List<Path> walk(Path directory) throws IOException {
		try (Stream<Path> files = Files.walk(directory)) {
			return files.toList();
		}
	}

	private static List<Path> openToOthers(Path directory) {
		// the node may rename a file meanwhile
		List<Path> open = new ArrayList<>();
		Awaiting.until("the modes are read", () -> {
			open.clear();
			try {
				for (Path file : walk(directory)) {
					if (!mode(file).endsWith("------")) {
						open.add(file);
					}
				}
				return true;
			}
			catch (IOException | UncheckedIOException ex) {
				return false;
			}
		});
		return open;
	}

	private static String mode(Path file) throws IOException {
		return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
	}

	private static String url(String address) {
		return "jdbc:dqlite://" + address + "/app";
	}

	enum Kind {

		ENGINE, DEVELOPMENT

	}

	/**
	 * Inserts a row, as the user of its process.
	 */
	static final class Client {

		private Client() {
		}

		public static void main(String[] args) throws SQLException {
			Sql.execute(args[0], "INSERT INTO t VALUES (1)");
			System.getLogger("client").log(System.Logger.Level.INFO, "inserted");
		}

	}

}
