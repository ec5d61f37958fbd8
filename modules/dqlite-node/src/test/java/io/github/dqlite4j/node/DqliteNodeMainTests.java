package io.github.dqlite4j.node;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class DqliteNodeMainTests {

	private static final int TERMINATED = 128 + 15;

	@TempDir
	private Path directory;

	@Test
	void runsUntilSigterm() throws Exception {
		String dataDirectory = this.directory.resolve("data").toString();
		try (JavaProcess process = JavaProcess.start(DqliteNodeMain.class, "--data-dir", dataDirectory, "--latency",
				"20", "--shared-commit", "true")) {
			String address = process.awaitLine("ready ");
			assertThat(WireProbe.leaderAt(address)).isEqualTo(address);
			process.terminate();
			assertThat(process.awaitEnd()).doesNotContain("Exception");
			assertThat(process.exitStatus()).isEqualTo(TERMINATED);
		}
		// only a stopped engine closes its current log file
		assertThat(this.directory.resolve("data")).isDirectoryNotContaining("glob:**/open-*");
	}

	@Test
	void reportsWhyItCannotStart() throws Exception {
		Path file = Files.writeString(this.directory.resolve("file"), "");
		try (JavaProcess process = JavaProcess.start(DqliteNodeMain.class, "--data-dir", file.toString())) {
			assertThat(process.awaitEnd()).contains("The data directory " + file + " cannot be created or written")
				.doesNotContain("\tat ");
			assertThat(process.exitStatus()).isEqualTo(1);
		}
	}

	@ParameterizedTest
	@EnumSource
	void hasAnOptionForEverySetting(NodeKey key) {
		String flag = "--" + key.key();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		DqliteNodeMain.start(new String[] { flag, NodeOptionsTests.otherThanDefault(key) }, new PrintStream(err),
				new PrintStream(err));
		assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("The option --data-dir is missing.")
			.contains("  " + flag, key.description());
	}

	@Test
	void emptyJoinFoundsNoCluster() {
		Path data = this.directory.resolve("data");
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		String[] arguments = { "--data-dir", data.toString(), "--join", " ,", "--disk-reserve", "0" };
		assertThat(DqliteNodeMain.start(arguments, new PrintStream(err), new PrintStream(err))).isEqualTo(1);
		assertThat(err.toString(StandardCharsets.UTF_8)).contains("of a member to join is malformed");
		assertThat(data).doesNotExist();
	}

	@Test
	void publishesItsFailureDomainAndWeight() throws Exception {
		TcpAddress listen = TcpAddress.resolve(FreePort.address());
		try (JavaProcess process = JavaProcess.start(DqliteNodeMain.class, "--data-dir",
				this.directory.resolve("data").toString(), "--address", " App-0.example.invalid:" + listen.port() + " ",
				"--bind", listen.toString(), "--failure-domain", "7", "--weight", "5 ", "--voters", "1", "--standbys",
				"0", "--roles-interval", "1S", "--database", "a, b,", "--disk-reserve", "16")) {
			assertThat(process.awaitLine("ready ")).isEqualTo("app-0.example.invalid:" + listen.port());
			assertThat(new NodeClient(listen, Duration.ofSeconds(10)).describe())
				.isEqualTo(new Response.Metadata(7, 5));
			assertThat(this.directory.resolve("data"))
				.isDirectoryContaining((file) -> file.toFile().length() == DiskReserve.SMALLEST);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', value = { "--address 127.0.0.1:9001; The option --data-dir is missing.",
			"--data; Unknown option --data.", "--data-dir; The option --data-dir needs a value.",
			"--data-dir x --latency fast; The value 'fast' of network-latency is not valid: use a number with ms",
			"--data-dir x --latency 0; between 1 ms and 1 hour", "--data-dir x --voters 2; odd and positive",
			"--data-dir x --standbys -1; must not be negative",
			"--data-dir x --weight much; The value 'much' of weight is not valid: use a whole number",
			"--data-dir x --roles-interval 1; at least 100 ms",
			"--data-dir x --disk-reserve 15; 0 or at least 32 MB, but is 15MB",
			"--data-dir x --snapshot-threshold 2000; but they are 2000 and 1024",
			"--data-dir x --shared-commit false --voters 2; --shared-commit=false is no longer possible: remove the",
			"--data-dir x --ssl-cert y; TLS needs all of --ssl-cert, --ssl-key and --ssl-root-cert." })
	void reportsInvalidArguments(String arguments, String message) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int status = DqliteNodeMain.start(arguments.split(" "), new PrintStream(out), new PrintStream(err));
		assertThat(status).isEqualTo(2);
		assertThat(out.size()).isZero();
		assertThat(err.toString(StandardCharsets.UTF_8)).contains(message).contains("usage: java");
	}

}
