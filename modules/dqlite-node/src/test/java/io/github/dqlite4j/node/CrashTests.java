package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for data directories after a crash.
 */
@Tag("slow")
class CrashTests {

	@TempDir
	private Path directory;

	@RepeatedTest(4)
	void restartsAfterACrashDuringItsFirstStart() throws Exception {
		try (JavaProcess process = JavaProcess.start(DqliteNodeMain.class, "--data-dir", this.directory.toString())) {
			Awaiting.until("the process has touched its directory", () -> !files().isEmpty());
			long end = System.nanoTime() + ThreadLocalRandom.current().nextLong(60_000_000);
			while (System.nanoTime() < end) {
				Thread.onSpinWait();
			}
			process.kill();
			process.awaitEnd();
		}
		assertServes(null);
	}

	@Test
	void refusesADirectoryOfAnotherProcess() throws Exception {
		try (JavaProcess process = JavaProcess.start(DqliteNodeMain.class, "--data-dir", this.directory.toString())) {
			process.awaitLine("ready ");
			assertThatExceptionOfType(NodeStartException.class)
				.isThrownBy(() -> DqliteNode.builder(this.directory).start())
				.satisfies((ex) -> {
					assertThat(ex.reason()).isEqualTo(Reason.DATA_DIRECTORY_IN_USE);
					assertThat(ex.problem()).contains(this.directory.toString(), "process " + process.pid());
				});
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "metadata1", "metadata1,tmp-0000000000000001-0000000000000001" })
	void finishesAnInterruptedBootstrap(String left) throws Exception {
		try (DqliteNode complete = DqliteNode.builder(this.directory.resolve("complete")).start()) {
			assertThat(complete.isRunning()).isTrue();
		}
		Path cut = Files.createDirectory(this.directory.resolve("cut"));
		new IdentityFile(cut).write(new NodeIdentity(NodeIdentity.FOUNDER, FreePort.address(), true, State.CREATED));
		for (String name : Stream.of(left.split(",")).filter((name) -> !name.isEmpty()).toList()) {
			Path source = this.directory.resolve("complete").resolve(name);
			if (Files.exists(source)) {
				Files.copy(source, cut.resolve(name));
			}
			else {
				Files.writeString(cut.resolve(name), "cut");
			}
		}
		try (DqliteNode node = DqliteNode.builder(cut).start()) {
			assertThat(WireProbe.leaderAt(node.address())).isEqualTo(node.address());
		}
		assertThat(new IdentityFile(cut).read()).extracting(NodeIdentity::state).isEqualTo(State.MEMBER);
	}

	@Test
	void finishesAnInterruptedMove() throws Exception {
		String address;
		try (DqliteNode node = DqliteNode.builder(this.directory).start()) {
			address = node.address();
		}
		IdentityFile file = new IdentityFile(this.directory);
		String target = FreePort.address();
		file.write(new NodeIdentity(NodeIdentity.FOUNDER, target, true, State.MOVING));
		try (DqliteNode node = DqliteNode.builder(this.directory).start()) {
			assertThat(node.address()).isEqualTo(target).isNotEqualTo(address);
			assertThat(new NodeClient(TcpAddress.resolve(target), Duration.ofSeconds(10)).members())
				.extracting(NodeInfo::address)
				.containsExactly(target);
		}
		assertThat(file.read()).extracting(NodeIdentity::state).isEqualTo(State.MEMBER);
	}

	/**
	 * The engine would damage the next node if the failed one were destroyed.
	 */
	@Test
	void failedNodeDoesNotAffectOthers() throws Exception {
		DqliteNode.builder(this.directory).start().close();
		// the engine creates a file of this name to try the disk
		Files.createDirectory(this.directory.resolve(".probe"));
		List<Path> before = files();
		for (int i = 0; i < 3; i++) {
			assertRefused("create the node");
			try (DqliteNode other = DqliteNode.builder(this.directory.resolve("other")).start()) {
				assertThat(WireProbe.leaderAt(other.address())).isEqualTo(other.address());
			}
		}
		assertThat(files()).containsAll(before);
	}

	/**
	 * The engine keeps listening if a start fails halfway.
	 */
	@Test
	void releasesThePortAfterAFailedStart() throws Exception {
		String address = FreePort.address();
		DqliteNode.builder(this.directory).address(address).start().close();
		Path progress = this.directory.resolve(RaftDirectory.PROGRESS);
		Files.delete(progress);
		Files.createSymbolicLink(progress, Path.of("no/such/directory"));
		assertRefused("raft_start\\(\\)");
		assertRefused("raft_start\\(\\)");
		Files.delete(progress);
		assertServes(address);
	}

	private void assertRefused(String why) {
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> DqliteNode.builder(this.directory).start())
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.ENGINE_FAILED);
				assertThat(ex.problem()).contains(this.directory.toString()).containsPattern(why);
				assertThat(ex.remedy()).contains("'dqlite status' checks its files");
			});
	}

	private void assertServes(String address) throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory).start()) {
			if (address != null) {
				assertThat(node.address()).isEqualTo(address);
			}
			assertThat(WireProbe.leaderAt(node.address())).isEqualTo(node.address());
		}
	}

	private List<Path> files() throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.sorted().toList();
		}
	}

}
