package io.github.dqlite4j.sample.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the executable jar with its node in a separate process. Runs after the jar
 * was packaged.
 */
@Tag("slow")
class ExecutableJarTests {

	private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");

	@TempDir
	private Path directory;

	@Test
	void applicationSurvivesItsNodeButNodeStopsWithTheApplication() throws Exception {
		Path temporary = Files.createDirectory(this.directory.resolve("tmp"));
		Path log = this.directory.resolve("log");
		Process application = new ProcessBuilder(JavaProcess.command("-Djava.io.tmpdir=" + temporary, "-jar",
				jar().toString(), "--server.address=127.0.0.1", "--server.port=0",
				"--spring.datasource.dqlite.node.isolation=process",
				"--spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("data")))
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			int port = port(application, log);
			assertThat(request(port, "POST", "/api/teams", "{\"name\":\"kept\"}").status())
				.isEqualTo(HttpAnswer.CREATED);
			ProcessHandle first = node(application);
			assertThat(new ProcessBuilder("sh", "-c", "kill -ABRT " + first.pid()).start().waitFor()).isZero();
			Awaiting.until("the node is started again",
					() -> request(port, "GET", "/actuator/health", "").body().contains("restarts: 1"));
			assertThat(request(port, "GET", "/api/teams", "").body()).contains("kept");
			assertThat(Files.readString(log)).contains("ended by signal 6", "[dqlite node " + first.pid() + "]");
			ProcessHandle second = node(application);
			application.destroyForcibly().waitFor();
			Awaiting.until("the node ends too", () -> !second.isAlive());
			assertThat(copies(temporary)).isEmpty();
		}
		finally {
			application.descendants().forEach(ProcessHandle::destroyForcibly);
			application.destroyForcibly();
		}
	}

	private static Path jar() throws IOException {
		List<Path> jars;
		try (Stream<Path> files = Files.list(Path.of("target"))) {
			jars = files.filter((file) -> file.getFileName().toString().matches("sample-app-.*\\.jar")).toList();
		}
		assertThat(jars).as("executable jars").hasSize(1);
		return jars.get(0);
	}

	private static List<Path> copies(Path temporary) throws IOException {
		try (Stream<Path> files = Files.list(temporary)) {
			return files.filter((file) -> file.getFileName().toString().startsWith("dqlite-")).toList();
		}
	}

	private static int port(Process application, Path log) {
		return Awaiting.value("the application has started", () -> {
			String text = Files.readString(log);
			assertThat(application.isAlive()).as(text).isTrue();
			Matcher started = STARTED.matcher(text);
			return started.find() ? Integer.parseInt(started.group(1)) : 0;
		}, (port) -> port > 0);
	}

	private static ProcessHandle node(Process application) {
		return application.children().findFirst().orElseThrow();
	}

	private static HttpAnswer request(int port, String method, String path, String body) throws IOException {
		return HttpAnswer.to(port, method, path, body, SampleInstance.DEADLINE);
	}

}
