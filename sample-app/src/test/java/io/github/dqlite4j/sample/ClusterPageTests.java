package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Watches the cluster of {@code mvn spring-boot:run -Pcluster} in a browser. It leaves
 * {@code target/cluster.png}, the page after a failover.
 */
@Tag("browser")
class ClusterPageTests {

	@TempDir
	private Path project;

	private int webPort;

	private int nodePort;

	private Browser browser;

	@BeforeEach
	void prepare() throws IOException, InterruptedException {
		ClusterCommand.copyProject(this.project);
		this.webPort = ClusterCommand.firstOfThreePorts();
		this.nodePort = ClusterCommand.firstOfThreePorts();
		this.browser = new Browser(Browser.program().orElseThrow());
	}

	@AfterEach
	void close() {
		this.browser.close();
	}

	@Test
	void showsFailoversAndKeepsTheDataForTheNextStart() throws IOException, SQLException {
		long rows;
		try (ClusterCommand command = new ClusterCommand(this.project, this.webPort, this.nodePort)) {
			command.awaitOutput("The cluster is ready. Open http://127.0.0.1:" + this.webPort);
			isClosedByAHiddenSecret(command);
			open("Instance 1");
			repeatsRequestsWithoutAnAnswer();
			survivesTheLeaderThatServedThePage(command);
			waitsForAMajority(command);
			rows = noticesALostWrite();
			resize(400);
			assertThat(this.browser.evaluate("document.documentElement.scrollWidth").asInt()).isEqualTo(400);
			List<ProcessHandle> processes = command.processes();
			command.pressControlC();
			assertThat(processes).hasSize(5).noneMatch(ProcessHandle::isAlive);
			awaitText("#cluster-status", "does not respond");
		}
		try (ClusterCommand command = new ClusterCommand(this.project, this.webPort, this.nodePort)) {
			command.awaitOutput("The cluster is ready");
			try (Connection connection = connect(secret())) {
				assertThat(Sql.number(connection, "select count(*) from heartbeat")).isEqualTo(rows);
			}
			instancesEndWithAKilledLauncher(command);
		}
	}

	private void isClosedByAHiddenSecret(ClusterCommand command) throws IOException {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> connect("")).withMessageContaining("secret");
		assertThat(command.output()).doesNotContain(secret());
		for (ProcessHandle process : command.processes()) {
			assertThat(Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))).doesNotContain(secret());
		}
	}

	private void repeatsRequestsWithoutAnAnswer() {
		failNextWrite("await real(url, options);");
		awaitWritesWithoutLoss();
		failNextWrite("");
		awaitWritesWithoutLoss();
	}

	private void failNextWrite(String before) {
		this.browser.evaluate("""
				{
					const real = fetch;
					window.fetch = async (url, options) => {
						if (options.method !== 'PUT') {
							return real(url, options);
						}
						window.fetch = real;
						%s
						throw new TypeError('The connection broke');
					};
				}""".formatted(before));
	}

	private void survivesTheLeaderThatServedThePage(ClusterCommand command) throws IOException {
		String leader = textOf(".leader .name");
		open(leader);
		awaitWritesWithoutLoss();
		assertThat(textOf("#cluster-care")).contains("talks to " + leader);
		command.type("k");
		command.awaitOutput(leader + " was the leader, and is killed");
		awaitText("#cluster-events", "was elected leader in place of " + leader);
		awaitText(".member.gone", leader);
		awaitText("#cluster-status", "the next failure stops it");
		awaitWritesWithoutLoss();
		awaitText("#archive", "behind the database");
		assertThat(textOf("#pause dd")).matches("\\d+\\.\\d\\d s").isNotEqualTo("0.00 s");
		String picture = this.browser.send("Page.captureScreenshot", Map.of()).get("data").asString();
		Files.write(Path.of("target/cluster.png"), Base64.getDecoder().decode(picture));
		// the rest of the page has moved too, and the heartbeats are nothing to commit
		this.browser.press("[data-employee=\"1\"]", "Enter");
		awaitText("#employee-title", "Edit Amara");
		this.browser.type("#firstName", "Ada");
		this.browser.press("#firstName", "Enter");
		awaitText("#notice", "was changed");
		awaitText("#summary", "1 changed row is not committed");
		this.browser.press("#discard", "Enter");
		awaitText("#notice", "discarded");
		awaitText("#teams", "Amara");
	}

	private void waitsForAMajority(ClusterCommand command) throws IOException {
		String leader = textOf(".leader .name");
		command.processOf(leader).destroyForcibly();
		command.awaitOutput(leader + " has ended");
		awaitText("#cluster-status", "No leader");
		awaitText("#lost", "be checked now");
		this.browser.awaitTrue("document.querySelectorAll('.member.gone').length === 2");
		command.restart(2);
		awaitText("#cluster-status", "3 of 3 members are up to date");
		awaitWritesWithoutLoss();
	}

	private long noticesALostWrite() throws IOException, SQLException {
		this.browser.press("#toggle-writes", "Enter");
		awaitText("#writes", "stopped");
		try (Connection connection = connect(secret()); Statement statement = connection.createStatement()) {
			statement.execute("delete from heartbeat where number = 2");
			awaitText("#lost.bad dd", "1");
			return Sql.number(connection, "select count(*) from heartbeat");
		}
	}

	private void instancesEndWithAKilledLauncher(ClusterCommand command) throws IOException {
		List<ProcessHandle> processes = command.processes();
		command.processOf("Instance 1").parent().orElseThrow().destroyForcibly();
		// an orphan that has ended counts as alive until it is reaped, but has no command
		Awaiting.until("the instances have ended",
				() -> processes.stream().allMatch((process) -> process.info().command().isEmpty()));
	}

	private void open(String instance) {
		int port = this.webPort + Integer.parseInt(instance.substring("Instance ".length())) - 1;
		resize(1120);
		// the former page must not be taken for the new one
		this.browser.evaluate("document.getElementById('cluster-status')?.remove()");
		this.browser.send("Page.navigate", Map.of("url", "http://localhost:" + port + "/"));
		awaitText("#cluster-status", "3 of 3 members are up to date");
	}

	private void resize(int width) {
		this.browser.send("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", 660, "deviceScaleFactor", 1.5, "mobile", true));
	}

	private void awaitWritesWithoutLoss() {
		// the page shows the count of its last check, which is about ten writes old
		long wanted = Long.parseLong(textOf("#writes dd")) + 20;
		this.browser.awaitTrue("parseInt(document.querySelector('#lost.good dd + dd')?.textContent) >= " + wanted);
		assertThat(textOf("#lost dd")).isEqualTo("0");
		String counts = "['#writes dd', '#lost dd + dd'].map((part) => document.querySelector(part).textContent).join()";
		assertThat(this.browser.evaluate(counts).asString()).matches("(\\d+),\\1 of \\1 found");
	}

	private void awaitText(String selector, String text) {
		Awaiting.untilAsserted(selector, () -> assertThat(textOf(selector)).contains(text));
	}

	private String textOf(String selector) {
		return this.browser.evaluate("document.querySelector('" + selector + "')?.textContent ?? ''").asString();
	}

	private String secret() throws IOException {
		return Files.readString(this.project.resolve("cluster-data/secret"));
	}

	private Connection connect(String password) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://127.0.0.1:" + this.nodePort + "/app", "test", password);
	}

}
