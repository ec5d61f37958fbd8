package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.sample.launcher.LocalCluster;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives promtool the alert rules and the meters of the sample's cluster, first as they
 * were scraped, and then with one of them changed. Run it with {@code .ci/run alerts}.
 */
class AlertRulesCheck {

	private static final Path RULES = Path.of("../deploy/prometheus-rules.yaml").toAbsolutePath();

	/** How long each case lasts, with one value a minute. No rule waits as long. */
	private static final int MINUTES = 40;

	/**
	 * The beginning of the series to change, their values, and the alerts that follow. In
	 * promtool's notation, {@code 0+1x40} counts up for 40 minutes, and {@code _} is no
	 * value.
	 */
	private static final String CASES = """
			dqlite_ | _x40 | DqliteNoMeters
			dqlite_cluster_leader_known | 0+0x40 | DqliteNoQuorum
			dqlite_cluster_leader_known | 1+0x10 0 1+0x30 | ''
			dqlite_cluster_members_responding{role="voter" | 2+0x40 | DqliteMissingVoter
			dqlite_cluster_members_responding{role="voter" | 3+0x10 2+0x5 3+0x25 | ''
			dqlite_cluster_members_lag | 1001+0x40 | DqliteLaggingMember
			dqlite_cluster_members_lag | 5000+0x3 0+0x37 | ''
			dqlite_cluster_stalled_seconds | 11+0x40 | DqliteStalledCommits
			dqlite_cluster_leader_changes_total | 0+1x40 | DqliteFrequentLeaderChanges
			dqlite_cluster_leader_changes_total | 0+0x10 1 2 3+0x30 | ''
			dqlite_cluster_data_room_bytes | 1e6+0x40 | DqliteFullDatabase
			dqlite_cluster_lock_age_seconds | 11+0x40 | DqliteBlockedWriters
			dqlite_cluster_lock_timeouts_total | 0+0x20 1+0x20 | DqliteLockTimeouts
			hikaricp_connections_pending | 1+0x40 | DqliteWaitingWriters
			dqlite_failover_commits_total{outcome="unknown" | 0+0x20 1+0x20 | DqliteCommitInDoubt
			dqlite_failover_commits_total{outcome="applied" | 0+0x20 1+0x20 | ''
			dqlite_node_disk_total_bytes | 1e18+0x40 | DqliteLowDiskSpace
			dqlite_node_snapshot_size_bytes | 1e18+0x40 | DqliteLowDiskSpace
			dqlite_node_disk_free_bytes | 1e8+0x40 | DqliteLowDiskSpace DqliteFullDisk
			dqlite_node_data_size_bytes | 2e9+0x40 | DqliteGrowingDataDirectory
			dqlite_certificate_expiry_seconds | 1e6+0x40 | DqliteExpiringCertificate
			dqlite_certificate_expiry_seconds | 2e6+0x40 | ''
			dqlite_archive_lag_seconds | 31+0x40 | DqliteLaggingArchive
			dqlite_cluster_archive_failing | 1+0x40 | DqliteFailingArchive
			dqlite_cluster_archive_failing | 0+0x10 1+0x2 0+0x28 | ''
			dqlite_archive_gaps_total | 0+0x20 1+0x20 | DqliteArchiveGap
			dqlite_backup_newest_seconds | -180000+0x40 | DqliteMissingBackup
			dqlite_backup_newest_seconds | -90000+0x40 | ''
			dqlite_backup_runs_total{outcome="failure" | 0+0x20 1+0x20 | DqliteFailedBackup
			dqlite_backup_runs_total{outcome="success" | 0+0x20 1+0x20 | ''
			""";

	/** The value of each series of the three instances. */
	private static final Map<String, Double> scraped = new TreeMap<>();

	@TempDir
	private static Path directory;

	@BeforeAll
	static void scrapeHealthyCluster() throws IOException {
		int webPort = ClusterCommand.firstOfThreePorts();
		try (JavaProcess launcher = JavaProcess.start(directory.resolve("launcher.log"),
				List.of("env", "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE=health,dqlite,prometheus",
						"SPRING_DATASOURCE_DQLITE_BACKUP_SCHEDULE=24h",
						"SPRING_DATASOURCE_DQLITE_BACKUP_DIRECTORY=" + directory.resolve("backups")),
				List.of("-cp", System.getProperty("java.class.path"), LocalCluster.class.getName(),
						directory.resolve("cluster").toString(), Integer.toString(webPort),
						Integer.toString(ClusterCommand.firstOfThreePorts())))) {
			launcher.awaitLine("The cluster is ready");
			Awaiting.until("all instances see three voters, and the data is archived and backed up", () -> {
				for (int port = webPort; port < webPort + 3; port++) {
					scrape(port);
				}
				return values("dqlite_cluster_members_responding{role=\"voter\"").allMatch((voters) -> voters == 3)
						&& values("dqlite_archive_lag").allMatch((seconds) -> seconds < 10)
						&& values("dqlite_backup_newest").anyMatch((time) -> time > 0);
			});
			launcher.terminate();
			launcher.awaitEnd();
		}
		// the clock of promtool begins at 0
		long now = Instant.now().getEpochSecond();
		scraped.replaceAll((series, value) -> series.startsWith("dqlite_backup_newest") ? value - now : value);
		// the disk of the machine that runs this test may really be almost full
		double half = values("dqlite_node_disk_total").findFirst().orElseThrow() / 2;
		scraped.replaceAll((series, value) -> series.startsWith("dqlite_node_disk_free") ? half : value);
	}

	@Test
	void rulesAreValid() throws Exception {
		promtool("check", "rules", RULES.toString());
	}

	@Test
	void rulesNameOnlyMetersAndLabelsThatExist() throws IOException {
		assertThat(rules()).isNotEmpty().allSatisfy((rule) -> {
			String expression = rule.path("expr").asString();
			List<String> meters = find("\\b([a-z0-9]+_\\w++)(?!\\()", expression);
			List<String> labels = new ArrayList<>(find("(\\w+=\"\\w+\")", expression));
			find("\\$labels\\.(\\w+)", rule.toString()).forEach((label) -> labels.add(label + "="));
			find("\\b(?:by|on) \\((.+?)\\)", expression).stream()
				.flatMap((list) -> Stream.of(list.split(", ")))
				.forEach((label) -> labels.add(label + "="));
			assertThat(meters).isNotEmpty()
				.allSatisfy((meter) -> assertThat(series(meter + "{")).as(meter).isNotEmpty());
			assertThat(series(meters.get(0) + "{")).as("a series with %s", labels)
				.anyMatch((series) -> labels.stream()
					.allMatch((label) -> series.replace('{', ',').contains("," + label)));
		});
	}

	@Test
	void healthyClusterRaisesNoAlert() throws Exception {
		assertAlerts(healthyValues(), List.of());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = CASES)
	void changedMeterRaisesExactlyItsAlerts(String prefix, String values, String alerts) throws Exception {
		Map<String, String> input = healthyValues();
		assertThat(series(prefix)).isNotEmpty();
		series(prefix).forEach((series) -> input.put(series, values));
		assertAlerts(input, find("(\\w+)", alerts));
	}

	@Test
	void everyRuleHasACase() throws IOException {
		assertThat(rules()).map((rule) -> rule.path("alert").asString()).hasSameElementsAs(find("(Dqlite\\w+)", CASES));
	}

	/**
	 * Read the meters of an instance, and add the labels that Prometheus gives a target.
	 */
	private static void scrape(int port) {
		String page = RestClient.create("http://127.0.0.1:" + port)
			.get()
			.uri("/actuator/prometheus")
			.retrieve()
			.requiredBody(String.class);
		Pattern.compile("(?m)^((?:dqlite|hikaricp)_\\w+)(?:\\{(.+)})? (\\S+)$")
			.matcher(page)
			.results()
			.forEach((line) -> {
				String labels = (line.group(2) != null) ? line.group(2) + "," : "";
				scraped.put("%s{%sjob=\"sample\",namespace=\"test\",instance=\"%s\"}".formatted(line.group(1), labels,
						port), Double.valueOf(line.group(3)));
			});
	}

	private static Stream<String> series(String prefix) {
		return scraped.keySet().stream().filter((series) -> series.startsWith(prefix));
	}

	private static Stream<Double> values(String prefix) {
		return scraped.entrySet()
			.stream()
			.filter((entry) -> entry.getKey().startsWith(prefix))
			.map(Map.Entry::getValue);
	}

	private static Map<String, String> healthyValues() {
		Map<String, String> input = new TreeMap<>();
		scraped.forEach((series, value) -> input.put(series,
				String.join(" ", Collections.nCopies(MINUTES + 1, value.toString()))));
		return input;
	}

	/**
	 * Check that exactly these alerts fire at some time.
	 */
	private static void assertAlerts(Map<String, String> input, List<String> alerts) throws Exception {
		List<?> series = input.entrySet()
			.stream()
			.map((entry) -> Map.of("series", entry.getKey(), "values", entry.getValue()))
			.toList();
		List<?> expected = alerts.stream()
			.map((alert) -> Map.of("labels", "{alertname=\"" + alert + "\"}", "value", 1))
			.toList();
		Map<String, ?> query = Map.of("expr", "max by (alertname) (max_over_time(ALERTS{alertstate=\"firing\"}[1d]))",
				"eval_time", MINUTES + "m", "exp_samples", expected);
		Map<String, ?> test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(query));
		Path file = Files.createTempFile(directory, "case", ".yaml");
		Files.writeString(file,
				new Yaml().dump(Map.of("rule_files", List.of(RULES.toString()), "tests", List.of(test))));
		promtool("test", "rules", file.toString());
	}

	private static void promtool(String... arguments) throws Exception {
		List<String> command = Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList();
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

	private static List<JsonNode> rules() throws IOException {
		JsonNode file = JsonMapper.shared().valueToTree(new Yaml().load(Files.readString(RULES)));
		return file.findParents("alert");
	}

	private static List<String> find(String regex, String text) {
		return Pattern.compile(regex).matcher(text).results().map((match) -> match.group(1)).toList();
	}

}
