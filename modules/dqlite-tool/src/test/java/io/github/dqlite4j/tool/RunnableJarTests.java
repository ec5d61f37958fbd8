package io.github.dqlite4j.tool;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;

import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.tool.cli.ExitStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the packaged jar.
 */
@Tag("slow")
class RunnableJarTests {

	private static final String JAR = System.getProperty("dqlite.tool.jar");

	private static final String BUILD = ", built from commit "
			+ (Files.exists(Path.of("../../.git")) ? "[0-9a-f]{8}(-dirty)?" : "([0-9a-f]{8}|unknown)");

	@TempDir
	private Path directory;

	private Result run(String address, String input, String... args) throws Exception {
		Path out = Files.createTempFile(this.directory, "out", ".txt");
		Path err = Files.createTempFile(this.directory, "err", ".txt");
		List<String> command = JavaProcess.command("-jar", JAR);
		command.addAll(List.of(args));
		ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
		builder.environment().put("DQLITE_NODES", address);
		builder.environment().put("DQLITE_DATABASE", "app");
		Process process = builder.start();
		try (OutputStream stdin = process.getOutputStream()) {
			stdin.write(input.getBytes(StandardCharsets.UTF_8));
		}
		try {
			assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
		}
		finally {
			process.destroyForcibly();
		}
		return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
	}

	@Test
	void jarAllowsNativeAccess() throws Exception {
		try (JarFile jar = new JarFile(JAR)) {
			assertThat(jar.getManifest().getMainAttributes().getValue("Enable-Native-Access")).isEqualTo("ALL-UNNAMED");
		}
	}

	@Test
	void jarRunsServerAndShell() throws Exception {
		try (JavaProcess server = JavaProcess.start(this.directory.resolve("server.log"), List.of(),
				List.of("-jar", JAR, "server", "--data-dir", this.directory.resolve("node").toString()))) {
			String address = server.awaitLine("ready ");
			assertThat(run(address, "", "leader")).isEqualTo(new Result(0, address + "\n", ""));
			assertThat(run(address, "create table t (x);\ninsert into t values ('Malmö');\nselect x from t;\n", "sql",
					"--mode", "csv"))
				.isEqualTo(new Result(0, "x\nMalmö\n", ""));
			Path backup = this.directory.resolve("app.db");
			assertThat(run(address, "", "backup", backup.toString()).status()).isZero();
			assertThat(run(address, "", "restore", "-d", "other", backup.toString()).status()).isZero();
			Result wrong = run(address, "select 1;\nselect nothing;\n", "sql");
			assertThat(wrong.status()).isEqualTo(ExitStatus.FAILED);
			assertThat(wrong.err()).contains("standard input, line 2");
			server.terminate();
			assertThat(server.awaitEnd()).contains("Stopped dqlite node")
				.containsPattern("Started dqlite node .*" + BUILD);
			assertThat(run(address, "", "leader", "--timeout", "1s").status()).isEqualTo(ExitStatus.UNREACHABLE);
		}
		assertThat(run("", "", "--version").out()).matches("dqlite 0\\.1\\.0\\S*" + BUILD + "\n");
		assertThat(run("", "", "--help").out()).contains("recover").contains("Exit codes");
	}

	/**
	 * The result of a run.
	 *
	 * @param status the exit code
	 * @param out the standard output
	 * @param err the standard error
	 */
	private record Result(int status, String out, String err) {

	}

}
