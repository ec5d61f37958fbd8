package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEventsMissed;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.test.web.servlet.client.RestTestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page of one instance shows what is edited on another, without a reload.
 */
@Tag("browser")
@ExtendWith(OutputCaptureExtension.class)
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no cluster")
class LivePageTests {

	@TempDir
	private Path directory;

	@AutoClose
	private Browser browser;

	private ConfigurableApplicationContext viewed;

	private ApiClient other;

	@Test
	void showsEditsOfAnotherInstance(CapturedOutput output) throws Exception {
		String first = FreePort.address();
		String second = FreePort.address();
		int otherPort = FreePort.next();
		int port = FreePort.next();
		this.other = new ApiClient(RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + otherPort).build());
		this.browser = new Browser(Browser.program().orElseThrow());
		try (ConfigurableApplicationContext edited = start(otherPort, first, first)) {
			this.viewed = start(port, second, first);
			try {
				this.browser.send("Emulation.setDeviceMetricsOverride",
						Map.of("width", 1120, "height", 1700, "deviceScaleFactor", 1, "mobile", false));
				this.browser.send("Page.navigate", Map.of("url", "http://127.0.0.1:" + port + "/"));
				awaitText("#teams", "Amara");
				catchesUpAfterMissedEvents(edited.getBean(JdbcClient.class));
				showsEachKindOfEditAndKeepsTheInput();
				keepsOpenQuestions();

				this.viewed.close();
				assertThat(output).contains("Graceful shutdown complete").doesNotContain("Graceful shutdown aborted");
				rename("Meanwhile");
				this.viewed = start(port, second, first);
				awaitText("#teams", "Meanwhile");
				assertThat(valueOf("#firstName")).isEqualTo("Half a na");

				forgetsAClosedTabSilently(output);
				assertThat(output).doesNotContain("assume a single", "may be incomplete");
			}
			finally {
				this.viewed.close();
			}
		}
	}

	private void catchesUpAfterMissedEvents(JdbcClient jdbc) {
		// the first could also be found by the refresh with which the stream begins
		for (String title : List.of("Unannounced", "Missed")) {
			jdbc.sql("update employee set title = ? where id = 2").param(title).update();
			this.viewed.publishEvent(new ClusterEventsMissed("a test"));
			awaitText("#teams", title);
		}
	}

	private void showsEachKindOfEditAndKeepsTheInput() throws IOException {
		this.browser.type("#firstName", "Half a na");
		long employee = this.other.createEmployee("Zora");
		awaitText("#teams", "Zora");
		assertThat(this.browser.evaluate("document.activeElement.id").asString()).isEqualTo("firstName");
		long team = this.other.createTeam("<i>Night</i> shift");
		awaitText("#team-" + team, "<i>Night</i> shift");
		String select = "#join-" + team;
		this.browser
			.evaluate("Object.assign(document.querySelector('" + select + "'), { value: " + employee + " }).focus()");
		rename("<img src=x>");
		awaitText(select, "<img src=x>");
		this.other.put("/api/teams/{team}/members/1", team).expectStatus().is2xxSuccessful();
		awaitText("#team-" + team + " + .badge", "1 person");
		assertThat(valueOf(select + ":focus")).isEqualTo(Long.toString(employee));
		assertThat(this.browser.evaluate("document.querySelectorAll('main img, main i').length").asInt()).isZero();
		String picture = this.browser.send("Page.captureScreenshot", Map.of()).get("data").asString();
		Files.write(Path.of("target/live.png"), Base64.getDecoder().decode(picture));
		this.other.delete("/api/teams/{team}/members/1", team).expectStatus().is2xxSuccessful();
		awaitText("#team-" + team + " + .badge", "0 people");
		this.other.delete("/api/teams/{team}", team).expectStatus().is2xxSuccessful();
		this.browser.awaitTrue("!document.getElementById('team-" + team + "')");
		this.other.delete("/api/employees/{id}", employee).expectStatus().is2xxSuccessful();
		this.browser.awaitTrue("!document.getElementById('teams').textContent.includes('Zora')");
	}

	private void keepsOpenQuestions() {
		commitName("Ann");
		commitName("Berta");
		this.browser.press("#log li:nth-child(2) button", "Enter");
		this.browser.press("#log input[value=THEIRS]", "Space");
		this.other.post("/api/versions/branches", Map.of("name", "winter")).expectStatus().isCreated();
		awaitText("#branch", "winter");
		assertThat(valueOf("#log input:checked")).isEqualTo("THEIRS");
	}

	private void forgetsAClosedTabSilently(CapturedOutput output) {
		Set<?> pages = (Set<?>) ReflectionTestUtils.getField(this.viewed.getBean("changeStreamController"), "pages");
		Awaiting.until("the page is connected", () -> !pages.isEmpty());
		int before = output.length();
		this.browser.send("Page.navigate", Map.of("url", "about:blank"));
		Awaiting.until("a write finds the stream closed", () -> {
			rename("Unseen");
			return pages.isEmpty();
		});
		// waits for the request to end
		this.viewed.close();
		assertThat(output.toString().substring(before).lines())
			.noneMatch((line) -> line.matches(".*(WARN|ERROR).*(exec-|change-stream).*"));
	}

	private void commitName(String name) {
		rename(name);
		awaitText("#teams", name + " Sample");
		this.other.post("/api/versions/commits", Map.of("message", "Call her " + name)).expectStatus().isCreated();
		awaitText("#log", "Call her " + name);
	}

	private void rename(String name) {
		this.other.putBody("/api/employees/1", ApiClient.employee(name)).expectStatus().isOk();
	}

	private void awaitText(String selector, String text) {
		this.browser.awaitTrue("document.querySelector('" + selector + "')?.textContent.includes('" + text + "')");
	}

	private String valueOf(String selector) {
		return this.browser.evaluate("document.querySelector('" + selector + "').value").asString();
	}

	private ConfigurableApplicationContext start(int port, String address, String join) {
		String dqlite = "--spring.datasource.dqlite.";
		return SpringApplication.run(SampleApplication.class, "--server.port=" + port,
				dqlite + "monitor-interval=200ms", dqlite + "node.address=" + address, dqlite + "node.join=" + join,
				dqlite + "node.voters=1", dqlite + "node.data-dir=" + this.directory.resolve("node" + port));
	}

}
