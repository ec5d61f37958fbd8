package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Tmpfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests for data directories on file systems that vanish.
 */
@Timeout(300)
class VolatileStorageTests {

	private static final String MOUNT = "cd \"$1\" && mkdir lower upper work merged && shift"
			+ " && mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work layer merged"
			+ " && rm -df work/work; mountpoint -q merged && echo mounted && exec \"$@\"";

	@TempDir(factory = Tmpfs.class)
	private Path tmpfs;

	@Test
	void nodeBeyondLoopbackCreatesNoDatabaseOnTmpfs() {
		Path data = this.tmpfs.resolve("app/data");
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> beyondLoopback(data).start().close())
			.withMessageContainingAll(data + " is on a file system in memory", "(tmpfs)", "listens on 0.0.0.0",
					"persistent volume", "disposable");
		assertThat(this.tmpfs).isEmptyDirectory();
	}

	@Test
	void disposableDataMayVanish() throws IOException {
		try (DqliteNode node = beyondLoopback(this.tmpfs).setting(NodeKey.DISPOSABLE, "true").start()) {
			assertThat(node.diskWarning()).isNull();
		}
	}

	@Test
	void firstTryStartsAnywhereAndItsDirectoryGoesOnWithAWarning() throws IOException {
		try (DqliteNode node = DqliteNode.builder(this.tmpfs).diskReserve(0).start()) {
			assertThat(node.diskWarning()).isNull();
		}
		try (DqliteNode node = beyondLoopback(this.tmpfs).start()) {
			assertThat(node.diskWarning()).contains("(tmpfs)", "move the directory");
		}
	}

	@Test
	void nodeBeyondLoopbackCreatesNoDatabaseInALayer() throws IOException {
		Path log = this.tmpfs.resolve("log");
		Path mounts = Files.createDirectory(this.tmpfs.resolve("mounts"));
		List<String> wrapper = List.of("env", "unshare", "--user", "--map-root-user", "--mount", "sh", "-c", MOUNT,
				"sh", mounts.toString());
		try (JavaProcess process = JavaProcess.start(log, wrapper, List.of("-cp", System.getProperty("java.class.path"),
				Main.class.getName(), mounts.resolve("merged/data").toString()))) {
			String output = process.awaitEnd();
			assumeThat(output).as("an overlay can be mounted in a user namespace").contains("mounted\n");
			assertThat(output).contains("is on a container's layer", "(overlay)");
		}
		assertThat(mounts.resolve("upper")).isEmptyDirectory();
	}

	private static DqliteNode.Builder beyondLoopback(Path data) throws IOException {
		int port = FreePort.next();
		return DqliteNode.builder(data)
			.address("127.0.0.1:" + port)
			.bind("0.0.0.0:" + port)
			.tls(ClusterSecret.generate().forNode(null))
			.diskReserve(0);
	}

	static final class Main {

		private Main() {
		}

		public static void main(String[] args) throws IOException {
			beyondLoopback(Path.of(args[0])).start().close();
		}

	}

}
