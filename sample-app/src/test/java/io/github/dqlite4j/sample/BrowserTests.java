package io.github.dqlite4j.sample;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the page in a real browser, used by keyboard. The profile {@code browser}
 * runs them.
 */
@Tag("browser")
@ApiTest
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no versions")
class BrowserTests {

	private static final Set<String> CONTROLS = Set.of("button", "combobox", "link", "radio", "textbox", "Date");

	private final String branch = ApiClient.uniqueName("summer");

	@Autowired
	private ApiClient api;

	@LocalServerPort
	private int port;

	private Browser browser;

	private long id;

	@BeforeEach
	void open() throws IOException, InterruptedException {
		this.browser = new Browser(Browser.program()
			.orElseThrow(() -> new IllegalStateException("These tests need chromium or google-chrome on the path")));
		this.id = this.api.createEmployee("Timothy");
		this.api.post("/api/versions/commits", Map.of("message", "Timothy is here")).expectStatus().isCreated();
		show("");
	}

	@AfterEach
	void close() {
		if (this.browser != null) {
			this.browser.close();
		}
	}

	private void show(String query) {
		// the former page must not be taken for the new one
		this.browser.evaluate("document.getElementById('branch')?.remove()");
		this.browser.send("Page.navigate", Map.of("url", "http://127.0.0.1:" + this.port + "/" + query));
		awaitPage(query.isEmpty() ? "main" : this.branch);
	}

	private void awaitPage(String branch) {
		this.browser.awaitTrue("document.getElementById('branch')?.value === '" + branch
				+ "' && document.getElementById('teams').ariaBusy === 'false'");
	}

	private void awaitNotice(String text) {
		this.browser.awaitTrue("document.getElementById('notice').textContent === '" + text + "'");
	}

	private void changeFirstName(String former, String firstName, String branch) {
		this.browser.press("[data-employee=\"" + this.id + "\"]", "Enter");
		this.browser
			.awaitTrue("document.getElementById('employee-title').textContent === 'Edit " + former + " Sample'");
		this.browser.type("#firstName", firstName);
		this.browser.press("#firstName", "Enter");
		awaitNotice(firstName + " Sample was changed");
		assertThat(textOf("#summary")).isEqualTo("1 changed row is not committed");
		assertThat(textOf(".person:has([data-employee=\"" + this.id + "\"]) .badge")).isEqualTo("not committed");
		assertThat(textOf("#changes del") + " → " + textOf("#changes ins")).isEqualTo(former + " → " + firstName);
		this.browser.type("#message", "Call him " + firstName);
		this.browser.press("#message", "Enter");
		awaitNotice("Committed “Call him " + firstName + "” to " + branch);
	}

	private String textOf(String selector) {
		return this.browser.evaluate("document.querySelector('" + selector + "').textContent").asString();
	}

	private void createBranch() {
		this.browser.type("#branch-name", this.branch);
		this.browser.press("#branch-name", "Enter");
		awaitNotice("The branch " + this.branch + " was created");
		awaitPage(this.branch);
	}

	private void choose(String select, String value) {
		this.browser.evaluate("{ const select = document.getElementById('" + select + "'); select.value = '" + value
				+ "'; select.dispatchEvent(new Event('change')); }");
	}

	private String person() {
		return textOf(".person:has([data-employee=\"" + this.id + "\"])");
	}

	@Test
	void oneInstanceSaysHowToGetThree() {
		this.browser.awaitTrue("document.getElementById('archive').textContent.includes('not configured')");
		assertThat(textOf("#get-three:not([hidden])")).contains("mvn spring-boot:run -Pcluster");
		assertThat(textOf("#members .leader")).contains("127.0.0.1:");
	}

	@Test
	void previewsAMergeAndDeletesTheMergedBranch() {
		createBranch();
		changeFirstName("Timothy", "<b>Tim</b>", this.branch);
		this.api.post("/api/employees?branch=" + this.branch, ApiClient.employee("Grace")).expectStatus().isCreated();
		this.api.createEmployee("Ada");
		this.api.post("/api/versions/commits", Map.of("message", "Ada is here")).expectStatus().isCreated();
		show("");
		choose("merge-from", this.branch);
		this.browser.press("#preview-merge", "Enter");
		this.browser.awaitTrue("document.querySelector('#preview ins') !== null");
		assertThat(textOf("#preview"))
			.contains("The merge would change 1 row", "Timothy<b>Tim</b>",
					"Not included: 1 row that " + this.branch + " has not committed")
			.doesNotContain("Ada");
		assertThat(person()).contains("Timothy Sample");
		assertThat(this.browser.ask("#merge-form button"))
			.contains("has 1 uncommitted change, which the merge leaves out");
		this.browser.answer(true);
		awaitNotice(this.branch + " was merged into main");
		assertThat(person()).contains("<b>Tim</b> Sample");
		assertThat(textOf("#preview")).isEmpty();
		choose("branch", this.branch);
		awaitPage(this.branch);
		this.browser.press("#delete-branch", "Enter");
		awaitNotice("The branch " + this.branch + " was deleted");
		assertThat(textOf("#versions")).doesNotContain(this.branch);
		assertThat(this.browser.evaluate("document.getElementById('delete-branch').hidden").asBoolean()).isTrue();
	}

	@Test
	void deletesTheOpenBranchOnlyAfterConfirmation() {
		createBranch();
		this.browser.evaluate("window.confirm = (text) => { window.asked = text; return false; }");
		this.browser.press("#delete-branch", "Enter");
		assertThat(this.browser.evaluate("window.asked").asString()).contains("not merged are lost");
		show("?on=" + this.branch);
		this.browser.press("#delete-branch", "Enter");
		awaitPage("main");
		awaitNotice("The branch " + this.branch + " was deleted");
		assertThat(textOf("#branch")).doesNotContain(this.branch);
	}

	@Test
	void revertAsksInPlainWordsAboutAValueThatHasChangedSince() {
		changeFirstName("Timothy", "Tim", "main");
		changeFirstName("Tim", "Timo", "main");
		this.browser.press("#log li:nth-child(2) button", "Enter");
		awaitNotice(
				"Nothing was changed: the data of this commit has changed again since. Choose which values to keep");
		assertThat(textOf("#log fieldset")).isEqualToIgnoringWhitespace(
				"Tim Sample: first name Timo (as it is now) Timothy (as it was before this commit)");
		this.browser.press("#log input[value=THEIRS]", "Space");
		this.browser.press("#log button[type=submit]", "Enter");
		awaitNotice("“Call him Tim” was reverted");
		assertThat(person()).contains("Timothy Sample");
	}

	@Test
	void branchChangesCommitAndMergeAreOnTheFirstScreen() {
		this.browser.send("Emulation.setDeviceMetricsOverride",
				Map.of("width", 1280, "height", 720, "deviceScaleFactor", 1, "mobile", false));
		createBranch();
		for (int i = 0; i < 10; i++) {
			this.api.post("/api/employees?branch=" + this.branch, ApiClient.employee("Grace"))
				.expectStatus()
				.isCreated();
		}
		show("?on=" + this.branch);
		for (String part : List.of("#branch", "#changes", "#commit-form", "#merge-form")) {
			assertThat(this.browser.evaluate("document.querySelector('" + part + "').getBoundingClientRect().bottom")
				.asDouble()).as(part).isBetween(1.0, 720.0);
		}
	}

	@Test
	void resolvesAndRevertsAConflict() {
		createBranch();
		changeFirstName("Timothy", "Tim", this.branch);
		show("");
		changeFirstName("Timothy", "Timo", "main");
		choose("merge-from", this.branch);
		this.browser.press("#merge-form button", "Enter");
		this.browser.press("#conflicts input[value=THEIRS]", "Space");
		this.browser.press("#merge-form button", "Enter");
		awaitNotice(this.branch + " was merged into main");
		assertThat(person()).contains("Tim Sample");
		this.browser.press("#log li:nth-child(1) button", "Enter");
		awaitNotice("“Merge branch \\'" + this.branch + "\\' into main” was reverted");
		assertThat(person()).contains("Timo Sample");
	}

	@ParameterizedTest
	@CsvSource({ "400, light", "400, dark", "1400, light", "1400, dark" })
	void pageFitsTheScreenAndAllControlsHaveNames(int width, String scheme) {
		this.browser.send("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", true));
		this.browser.send("Emulation.setEmulatedMedia",
				Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
		this.browser.press("[data-employee=\"" + this.id + "\"]", "Enter");
		assertThat(this.browser.evaluate("document.documentElement.scrollWidth").asInt()).isEqualTo(width);
		JsonNode nodes = this.browser.send("Accessibility.getFullAXTree", Map.of()).get("nodes");
		assertThat(StreamSupport.stream(nodes.spliterator(), false)
			.filter((node) -> CONTROLS.contains(node.path("role").path("value").asString("")))).hasSizeGreaterThan(20)
			.allSatisfy((node) -> assertThat(node.path("name").path("value").asString("")).as(node.toString())
				.isNotBlank());
	}

}
