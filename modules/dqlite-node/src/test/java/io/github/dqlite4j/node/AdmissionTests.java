package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.repair.DirectoryRepair;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.node.internal.transport.TlsTransport;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link Admission}. Nothing listens beyond loopback here: a start is only
 * tried with an address that this machine does not have.
 */
@Timeout(120)
class AdmissionTests {

	private static final String ELSEWHERE = "192.0.2.1:9001";

	private static final ClusterSecret PLAIN = ClusterSecret.parse("plain");

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "192.0.2.1:9001,", "[2001:db8::1]:9001,", "127.0.0.1:9001,0.0.0.0:9001", "localhost:9001,[::]:9001",
			"db1:9001,192.0.2.1:9001" })
	void nodeBeyondLoopbackNeedsASecretOrTheWordPlain(String address, String bind) throws Exception {
		NodeOptions options = options(address, bind);
		assertRefused(() -> Admission.of(options, null));
		assertThat(transport(options, PLAIN.forNode(null))).isEqualTo(PlainTransport.class);
		assertThat(transport(options, ClusterSecret.generate().forNode(null))).isEqualTo(TlsTransport.class);
	}

	@ParameterizedTest
	@CsvSource({ "127.0.0.1:9001,", "127.0.1.1:9001,", "[::1]:9001,", "localhost:9001,", "db1:9001,127.0.0.1:9001" })
	void nodeOnLoopbackNeedsNothing(String address, String bind) throws Exception {
		assertThat(transport(options(address, bind), null)).isEqualTo(PlainTransport.class);
	}

	@Test
	void refusalCreatesNothingAndHasTheWaysOut() {
		Path data = this.directory.resolve("data");
		NodeStartException refusal = assertRefused(() -> DqliteNode.builder(data).address(ELSEWHERE).start());
		assertThat(refusal.problem()).contains(ELSEWHERE);
		assertThat(refusal.remedy()).contains("'dqlite secret'", "DQLITE_SECRET=plain,NEW", "DQLITE_SECRET=plain.");
		// there is no such program, so no process has refused
		assertRefused(() -> SupervisedNode.builder(data).address(ELSEWHERE).java(Path.of("no-java")).start());
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void commandInTheRefusalCreatesASecret() throws Exception {
		assumeTrue(new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0, "needs python3");
		String remedy = assertRefused(() -> Admission.of(options(ELSEWHERE, null), null)).remedy();
		String command = remedy.lines().filter((line) -> line.contains("python3")).findFirst().orElseThrow();
		Process shell = new ProcessBuilder("sh", "-c", command).start();
		String secret = new String(shell.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
		assertThat(ClusterSecret.parse(secret).forClient(null)).isNotNull();
	}

	@Test
	void addressInTheDirectoryCountsEvenIfOnlyTheLogHasIt() throws Exception {
		DqliteNode.builder(this.directory).diskReserve(0).start().close();
		NodeIdentity moved = new NodeIdentity(NodeIdentity.FOUNDER, ELSEWHERE, false, NodeIdentity.State.MEMBER);
		DirectoryRepair.overwriteMembers(EngineLoader.shared().load(null), this.directory, moved);
		new IdentityFile(this.directory).write(moved);
		assertDirectoryIsRefusedUnchanged();
		Files.writeString(this.directory.resolve(IdentityFile.NAME), "damaged");
		assertDirectoryIsRefusedUnchanged();
		new IdentityFile(this.directory).delete();
		assertDirectoryIsRefusedUnchanged();
	}

	@Test
	@Tag("slow")
	void mainClassRefusesWithoutTheVariableAndRunsWithPlain() throws Exception {
		String data = this.directory.resolve("data").toString();
		try (JavaProcess refused = main("-uDQLITE_SECRET", "--data-dir", data, "--address", ELSEWHERE)) {
			assertThat(refused.awaitEnd()).contains("without a secret");
			assertThat(refused.exitStatus()).isOne();
		}
		try (JavaProcess open = main("DQLITE_SECRET=plain", "--data-dir", data, "--disk-reserve", "0")) {
			assertThat(Sql.number("jdbc:dqlite://" + open.awaitLine("ready ") + "/app", "SELECT 7")).isEqualTo(7);
			assertThat(open.output()).doesNotContain("plain text");
		}
	}

	private JavaProcess main(String variable, String... arguments) throws IOException {
		return JavaProcess.start(Files.createTempFile(this.directory, "main", ".log"), List.of("env", variable),
				Stream
					.concat(Stream.of("-cp", System.getProperty("java.class.path"), DqliteNodeMain.class.getName()),
							Stream.of(arguments))
					.toList());
	}

	private void assertDirectoryIsRefusedUnchanged() throws IOException {
		List<String> before = files();
		assertThat(assertRefused(() -> DqliteNode.builder(this.directory).start()).problem()).contains(ELSEWHERE,
				"stored in");
		assertThat(files()).isEqualTo(before);
	}

	private List<String> files() throws IOException {
		try (Stream<Path> files = Files.walk(this.directory)) {
			return files.map(Path::toFile)
				.map((file) -> file + " " + file.length() + " " + file.lastModified())
				.sorted()
				.toList();
		}
	}

	private NodeOptions options(String address, String bind) {
		NodeOptions options = NodeOptions.of(this.directory).with(NodeKey.ADDRESS, address);
		return (bind != null) ? options.with(NodeKey.BIND, bind) : options;
	}

	private static Class<?> transport(NodeOptions options, TlsOptions tls) throws NodeStartException {
		try (Transport transport = Admission.of(options, tls).newTransport()) {
			return transport.getClass();
		}
	}

	private static NodeStartException assertRefused(ThrowingCallable start) {
		NodeStartException refusal = catchThrowableOfType(NodeStartException.class, start);
		assertThat(refusal).extracting(NodeStartException::reason).isEqualTo(Reason.NO_SECRET);
		return refusal;
	}

}
