package io.github.dqlite4j.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine.ParseResult;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the files in {@code deploy} use existing commands and options, and follow
 * the schemas of Kubernetes. They are not run with Docker or Kubernetes.
 */
class DeployFilesTests {

	private static final Path DEPLOY = Path.of("..", "..", "deploy");

	private static String read(String file) throws IOException {
		return Files.readString(DEPLOY.resolve(file));
	}

	private static ParseResult parse(String arguments) {
		String line = arguments.replace("\"", "").replaceAll("\\$\\{?[A-Z_]+\\}?", "x");
		return DqliteTool.commandLine().parseArgs(line.strip().split("\\s+"));
	}

	@Test
	void systemdUnitStartsAServer() throws IOException {
		Matcher start = Pattern.compile("(?m)^ExecStart=(\\S+) (.*) \\$DQLITE_SERVER_OPTIONS$")
			.matcher(read("dqlite.service"));
		assertThat(start.find()).isTrue();
		assertThat(start.group(1)).isEqualTo("/usr/local/bin/dqlite");
		assertThat(parse(start.group(2)).subcommand().commandSpec().name()).isEqualTo("server");
		Matcher options = Pattern.compile("(?m)^#\\s+DQLITE_SERVER_OPTIONS=(.*)$").matcher(read("dqlite.service"));
		assertThat(options.find()).isTrue();
		assertThat(parse("server --data-dir x " + options.group(1)).subcommand().hasMatchedOption("--join")).isTrue();
		assertThat(read("dqlite.service").lines().filter((line) -> !line.isBlank() && !line.startsWith("#")))
			.allMatch((line) -> line.matches("\\[(Unit|Service|Install)]|[A-Z][A-Za-z]+=.+"));
	}

	@Test
	void dockerfileCopiesExistingFiles() throws IOException {
		List<String> sources = read("Dockerfile").lines()
			.filter((line) -> line.startsWith("COPY"))
			.map((line) -> line.replaceAll("--\\S+\\s+", "").split("\\s+")[1])
			.toList();
		assertThat(sources).contains("deploy/dqlite").allSatisfy((source) -> {
			String existing = source.replaceFirst("/target/.*", "/pom.xml");
			assertThat(Path.of("..", "..", existing)).exists();
		});
		assertThat(DEPLOY.resolve("dqlite")).isExecutable();
		assertThat(read("Dockerfile")).contains("ENTRYPOINT [\"/usr/local/bin/dqlite\"]");
	}

	@Test
	void imageStartsAServer() throws IOException {
		Matcher command = Pattern.compile("(?m)^CMD \\[(.*)]$").matcher(read("Dockerfile"));
		assertThat(command.find()).isTrue();
		assertThat(parse(command.group(1).replace(",", "")).subcommand().commandSpec().name()).isEqualTo("server");
	}

	@Test
	void scriptIsPortable() throws Exception {
		Process shell = new ProcessBuilder("sh", "-n", DEPLOY.resolve("dqlite").toString()).redirectErrorStream(true)
			.start();
		assertThat(shell.waitFor(30, TimeUnit.SECONDS)).isTrue();
		assertThat(shell.exitValue()).isZero();
	}

	@Test
	void kubernetesUsesExistingCommands() throws IOException {
		String yaml = read("kubernetes.yaml");
		Matcher server = Pattern.compile("exec dqlite (server .*)").matcher(yaml.replace("\\\n", ""));
		assertThat(server.find()).isTrue();
		assertThat(parse(server.group(1)).subcommand().hasMatchedOption("--join")).isTrue();
		Path ready = parse(server.group(1)).subcommand().matchedOptionValue("--ready-file", Path.of("none"));
		assertThat(yaml).contains("\"find " + ready + " ", "mountPath: " + ready.getParent(), "medium: Memory");
		assertThat(yaml).contains("podManagementPolicy: Parallel");
		Matcher stop = Pattern.compile("\"dqlite (transfer .*?) \\|\\| true\"").matcher(yaml);
		assertThat(stop.find()).isTrue();
		assertThat(parse(stop.group(1).replace("\\", "")).subcommand().hasMatchedOption("--from")).isTrue();
		assertThat(yaml).doesNotContain("\t");
	}

	@Test
	void kubernetesFollowsItsSchemas() throws IOException {
		Map<String, Schema> schemas = Map.of("Service", V1Service::validateJsonElement, "StatefulSet",
				V1StatefulSet::validateJsonElement, "PodDisruptionBudget", V1PodDisruptionBudget::validateJsonElement,
				"NetworkPolicy", V1NetworkPolicy::validateJsonElement, "PersistentVolumeClaim",
				V1PersistentVolumeClaim::validateJsonElement);
		for (Object document : new Yaml().loadAll(read("kubernetes.yaml"))) {
			JsonObject resource = new Gson().toJsonTree(document).getAsJsonObject();
			Objects.requireNonNull(schemas.get(resource.get("kind").getAsString())).check(resource);
		}
	}

	/**
	 * The schema of one kind of resource.
	 */
	private interface Schema {

		/**
		 * Fail if fields are unknown, missing or of another type.
		 */
		void check(JsonElement resource) throws IOException;

	}

}
