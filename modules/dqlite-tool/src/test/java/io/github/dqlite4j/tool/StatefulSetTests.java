package io.github.dqlite4j.tool;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.LeashedMain;
import io.github.dqlite4j.testing.SharedClasses;
import io.github.dqlite4j.testing.TemporaryDirectory;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the script, the probes and the hook of {@code deploy/kubernetes.yaml} without
 * Kubernetes. The names of the pods are replaced by loopback addresses, and the port and
 * the paths of the volumes by those of the test.
 */
@Tag("slow")
class StatefulSetTests {

	private static final String SECRET = ClusterSecret.generate().text();

	@TempDir
	private Path directory;

	@TempDir
	private Path archive;

	private JsonNode container;

	private int port;

	private List<Pod> pods;

	@BeforeEach
	void readManifest() throws IOException {
		JsonNode set = StreamSupport
			.stream(new Yaml().loadAll(Files.readString(Path.of("../../deploy/kubernetes.yaml"))).spliterator(), false)
			.map(JsonMapper.shared()::<JsonNode>valueToTree)
			.filter((resource) -> resource.get("kind").asString().equals("StatefulSet"))
			.findFirst()
			.orElseThrow();
		this.container = set.at("/spec/template/spec/containers/0");
		this.port = FreePort.next();
		this.pods = IntStream.range(0, set.at("/spec/replicas").asInt()).mapToObj(Pod::new).toList();
		List<String> command = JavaProcess.command("-Ddqlite.log.level=INFO");
		command.addAll(SharedClasses.options(System.getProperty("java.class.path")));
		command.addAll(List.of(LeashedMain.class.getName(), DqliteTool.class.getName()));
		String java = command.stream().collect(Collectors.joining("' '", "'", "'"));
		Path tool = Files.writeString(this.directory.resolve("dqlite"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
		assertThat(tool.toFile().setExecutable(true)).isTrue();
	}

	@AfterEach
	void killPods() {
		this.pods.forEach(Pod::kill);
	}

	@Test
	void returnsAfterLosingAllPodsAndAVolume() throws Exception {
		Pod first = this.pods.get(0);
		Pod second = this.pods.get(1);
		Pod third = this.pods.get(2);
		awaitAllReady();
		sql("CREATE TABLE t (x); INSERT INTO t VALUES (1)");

		third.hang();
		assertThat(third.isReady()).isFalse();
		third.kill();
		Awaiting.until("the others are ready", first::isReady);
		assertThat(third.passes("livenessProbe")).isFalse();
		second.kill();
		Awaiting.until("the last pod has no leader", () -> !Files.exists(first.readyFile()));
		assertThat(first.isReady()).isFalse();

		killPods();
		Files.delete(third.volume().resolve("data/metadata1"));
		Files.deleteIfExists(third.volume().resolve("data/metadata2"));
		second.start();
		third.start();
		Awaiting.until("a pod without a leader has started", () -> second.passes("startupProbe"));
		assertThat(second.passes("livenessProbe")).isTrue();
		Awaiting.until("it says why it is not ready", () -> second.log().contains("is not ready: it finds no leader"));
		assertThat(second.isReady()).isFalse();
		Awaiting.until("the damaged pod waits for a leader", () -> third.log().contains("have no leader"));
		assertThat(third.passes("startupProbe")).isFalse();
		assertThat(third.isReady()).isFalse();
		assertThat(third.log()).doesNotContain("ready " + third.name);
		awaitAllReady();
		sql("INSERT INTO t VALUES (2)");

		killPods();
		TemporaryDirectory.remove(first.volume());
		first.start();
		Awaiting.until("the pod without a volume has decided",
				() -> first.log().contains("is waiting for other nodes") || first.passes("startupProbe"));
		assertThat(first.passes("startupProbe")).as(first.log()).isFalse();
		awaitAllReady();

		// the pod has its data back: the cluster needs it from here on
		assertThat(second.exec(texts(this.container.at("/lifecycle/preStop/exec/command"))).status()).isZero();
		assertThat(second.exec(List.of("dqlite", "leader", "--json")).ok().out()).doesNotContain(second.name);
		second.kill();
		assertThat(sql("INSERT INTO t VALUES (4); SELECT 'sum ' || sum(x) FROM t")).contains("sum 7");
		assertThat(this.archive).isNotEmptyDirectory();
	}

	private void awaitAllReady() {
		Awaiting.until("all pods are ready voters", () -> {
			for (Pod pod : this.pods) {
				pod.start();
			}
			return this.pods.stream().allMatch((pod) -> pod.log().contains("ready " + pod.name))
					&& this.pods.stream().allMatch(Pod::isReady)
					&& this.pods.get(0)
						.exec(List.of("dqlite", "cluster", "--json"))
						.json()
						.findValuesAsString("role")
						.equals(List.of("voter", "voter", "voter"));
		});
	}

	private String sql(String sql) {
		return this.pods.get(0).exec(List.of("dqlite", "sql", "-d", "app", "-c", sql)).ok().out();
	}

	private static List<String> texts(JsonNode array) {
		return array.valueStream().map(JsonNode::asString).toList();
	}

	private final class Pod {

		private final String name;

		private Process process;

		Pod(int ordinal) {
			this.name = "127.0.0." + (ordinal + 1);
		}

		Path volume() {
			return file("volume");
		}

		Path readyFile() {
			return file("run").resolve("ready");
		}

		private Path file(String suffix) {
			return StatefulSetTests.this.directory.resolve(this.name + "." + suffix);
		}

		/**
		 * Start the container unless it runs.
		 */
		void start() throws IOException {
			if (this.process != null && this.process.isAlive()) {
				return;
			}
			Files.createDirectories(volume());
			Files.createDirectories(file("run"));
			List<String> command = new ArrayList<>(texts(StatefulSetTests.this.container.get("command")));
			command.addAll(texts(StatefulSetTests.this.container.get("args")));
			this.process = builder(command).redirectErrorStream(true).redirectOutput(file("log").toFile()).start();
		}

		void kill() {
			if (this.process != null) {
				List<ProcessHandle> all = new ArrayList<>(List.of(this.process.toHandle()));
				all.addAll(this.process.descendants().toList());
				all.forEach(ProcessHandle::destroyForcibly);
				Awaiting.until(this.name + " is gone", () -> !this.process.isAlive());
			}
		}

		/**
		 * Freeze the process, and let as much time pass as the probe allows.
		 */
		void hang() throws IOException {
			exec(List.of("sh", "-c", "kill -STOP " + this.process.pid())).ok();
			if (Files.exists(readyFile())) {
				Files.setLastModifiedTime(readyFile(), FileTime.from(Instant.now().minusSeconds(11)));
			}
		}

		String log() {
			return read("log");
		}

		private String read(String suffix) {
			try {
				return Files.readString(file(suffix));
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		}

		boolean isReady() {
			return passes("readinessProbe");
		}

		boolean passes(String kind) {
			JsonNode probe = StatefulSetTests.this.container.required(kind);
			if (probe.has("exec")) {
				return exec(texts(probe.at("/exec/command"))).status() == 0;
			}
			assertThat(probe.at("/tcpSocket/port")).isEqualTo(StatefulSetTests.this.container.at("/ports/0/name"));
			try (Socket socket = new Socket()) {
				socket.connect(new InetSocketAddress(this.name, StatefulSetTests.this.port), 5000);
				return true;
			}
			catch (IOException ex) {
				return false;
			}
		}

		Tool exec(List<String> command) {
			List<String> byPath = new ArrayList<>(List.of("/usr/bin/env"));
			byPath.addAll(command);
			try {
				Process run = builder(byPath).redirectOutput(file("out").toFile())
					.redirectError(file("err").toFile())
					.start();
				Awaiting.until(command + " ends", () -> !run.isAlive());
				return new Tool(run.exitValue(), read("out"), read("err"));
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		}

		private ProcessBuilder builder(List<String> command) {
			ProcessBuilder builder = new ProcessBuilder(command.stream().map(this::local).toList());
			builder.environment().keySet().removeIf((variable) -> variable.startsWith("DQLITE_"));
			builder.environment().put("PATH", StatefulSetTests.this.directory + ":" + System.getenv("PATH"));
			for (JsonNode variable : StatefulSetTests.this.container.get("env")) {
				boolean isName = variable.at("/valueFrom/fieldRef/fieldPath").asString("").equals("metadata.name");
				builder.environment()
					.put(variable.get("name").asString(),
							isName ? this.name : variable.at("/valueFrom/secretKeyRef").isObject() ? SECRET
									: local(variable.get("value").asString()));
			}
			return builder;
		}

		private String local(String text) {
			return Pattern.compile("dqlite-(\\d)")
				.matcher(text)
				.replaceAll((pod) -> StatefulSetTests.this.pods.get(Integer.parseInt(pod.group(1))).name)
				.replace(".dqlite:", ":")
				.replace(":9001", ":" + StatefulSetTests.this.port)
				.replace("/mnt/backups/dqlite", StatefulSetTests.this.archive.toString())
				.replace("/run/dqlite", file("run").toString())
				.replace("/var/lib/dqlite", volume().toString());
		}

	}

}
