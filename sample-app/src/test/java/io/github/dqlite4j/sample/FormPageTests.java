package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The forms of the page keep what was typed, and say what is saved. It leaves
 * {@code target/forms.png}.
 */
@Tag("browser")
@ApiTest
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no versions")
class FormPageTests {

	private static final String BRUNO = "[data-employee=\"2\"]";

	@AutoClose
	private static Browser page;

	private final String branch = ApiClient.uniqueName("forms");

	private final String other = ApiClient.uniqueName("other");

	@Autowired
	private ApiClient api;

	@BeforeAll
	static void start() throws IOException, InterruptedException {
		page = new Browser(Browser.program().orElseThrow());
	}

	@BeforeEach
	void open(@LocalServerPort int port) {
		for (String name : List.of(this.branch, this.other)) {
			this.api.post("/api/versions/branches", Map.of("name", name)).expectStatus().isCreated();
		}
		page.open("http://127.0.0.1:" + port + "/?on=" + this.branch);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void employeeWithATeamIsSavedWholeAndOnceWhereverTheConnectionBreaks(boolean afterSaving) {
		page.typeEmployee("Once");
		page.choose("#team", 1);
		breakNextWrite(afterSaving);
		page.press("#firstName", "Enter");
		page.awaitText("#notice.error", "Your change was not confirmed. The page now shows what is saved");
		assertSavedInATeam(afterSaving ? 1 : 0);
		assertThat(page.valueOf("#firstName")).isEqualTo("Once");
		page.press("#firstName", "Enter");
		page.awaitText("#notice:not(.error)", "Once Sample joined Platform");
		assertSavedInATeam(1);
	}

	private void assertSavedInATeam(int rows) {
		assertThat(read(this.branch, "employees", "$[?(@.firstName == 'Once')]")).hasSize(rows);
		assertThat(read(this.branch, "teams/summary", "$..members[?(@.firstName == 'Once')]")).hasSize(rows);
	}

	@Test
	void correctedRepetitionAddsNoSecondRow() {
		page.typeEmployee("Once");
		breakNextWrite(true);
		page.press("#firstName", "Enter");
		page.awaitText("#notice.error", "not confirmed");
		page.type("#title", "Corrected");
		page.press("#title", "Enter");
		page.awaitText("#notice.error", "Your earlier attempt was saved");
		assertThat(page.valueOf("#title")).isEqualTo("Corrected");
		assertThat(read(this.branch, "employees", "$[?(@.firstName == 'Once')].title")).containsExactly("Tester");
	}

	private static void breakNextWrite(boolean afterSaving) {
		page.evaluate("""
				{
					const real = fetch;
					window.fetch = async (url, options) => {
						if (options.method === 'GET') {
							return real(url, options);
						}
						window.fetch = real;
						%s && await real(url, options);
						throw new TypeError('The connection broke');
					};
				}""".formatted(afterSaving));
	}

	@Test
	void chosenBranchIsWhereThePageWrites() {
		page.typeEmployee("Chosen");
		page.choose("#branch", this.other);
		page.awaitText("#branch option:checked", this.other);
		assertThat(page.textOf("#employee-title + .badge")).isEqualTo("on " + this.other);
		page.press("#firstName", "Enter");
		page.awaitText("#notice", "Chosen Sample was added");
		assertThat(read(this.other, "employees", "$[*].firstName")).contains("Chosen");
		assertThat(read(this.branch, "employees", "$[*].firstName")).doesNotContain("Chosen");

		page.press(BRUNO, "Enter");
		page.type("#title", "Unsaved");
		page.evaluate("window.confirm = (text) => { window.asked = text; return false; }");
		page.choose("#branch", this.branch);
		page.awaitTrue("window.asked?.includes('Bruno Keller is not saved')");
		assertThat(List.of(page.valueOf("#branch"), page.valueOf("#title"))).containsExactly(this.other, "Unsaved");
	}

	@Test
	void addsRenamesAndDeletesATeamAndMarksADuplicateName() throws IOException {
		saveTeam("Platform ");
		page.awaitText("#teamName-error", "is already the name of another team");
		page.type("#teamName", "Night");
		assertThat(page.textOf("#notice") + page.textOf("#teamName-error")).isEmpty();
		saveTeam("Night");
		page.awaitText("#notice", "The team Night was added");
		page.press("[aria-label=\"Edit the team Night\"]", "Enter");
		saveTeam(" On  call\u00a0");
		page.awaitText("#teamName-error", "is already the name of another team");
		page.press(BRUNO, "Enter");
		page.send("Emulation.setDeviceMetricsOverride",
				Map.of("width", 1120, "height", 1900, "deviceScaleFactor", 1, "mobile", false));
		String picture = page.send("Page.captureScreenshot", Map.of()).get("data").asString();
		Files.write(Path.of("target/forms.png"), Base64.getDecoder().decode(picture));
		saveTeam("Day");
		page.awaitText("#notice", "Day was changed");
		page.press("[aria-label=\"Edit the team Day\"]", "Enter");
		assertThat(page.ask("#team-form .delete")).startsWith("Delete the team Day?");
		page.answer(true);
		page.awaitText("#notice", "Day was deleted");
		assertThat(page.textOf("#summary")).isEqualTo("Everything is committed");
	}

	private static void saveTeam(String name) {
		page.type("#teamName", name);
		page.press("#teamName", "Enter");
	}

	@Test
	void dayThatDoesNotExistIsNoDate() {
		page.typeDigits("#startDate", "02312024");
		page.press("#firstName", "Enter");
		page.awaitText("#startDate-error", "is not a date");
		page.awaitText("#notice.error", "Nothing was saved: correct the marked fields");
		assertThat(page.textOf("#firstName-error")).isEqualTo("must not be blank");
	}

	@Test
	void editAsksBeforeItReplacesTypedText() {
		for (Map.Entry<String, String> form : Map.of(BRUNO, "#firstName", "[data-team=\"1\"]", "#teamName")
			.entrySet()) {
			page.type(form.getValue(), "Half");
			assertThat(page.ask(form.getKey())).contains("is not saved");
			page.answer(false);
			assertThat(page.valueOf(form.getValue())).isEqualTo("Half");
			page.press(form.getKey(), "Enter");
			assertThat(page.valueOf(form.getValue())).isIn("Bruno", "Platform");
		}
	}

	@Test
	void mergeAndRevertSayWhatIsUncommitted() {
		rename(this.other, "Theirs");
		page.choose("#merge-from", this.other);
		page.press("#merge-form button", "Enter");
		page.awaitText("#notice", this.other + " has only 1 uncommitted change. Open it, and commit first");

		commit(this.other);
		rename(this.branch, "Committed");
		commit(this.branch);
		rename(this.branch, "Uncommitted");
		page.awaitText("#changes", "Uncommitted");
		for (String button : List.of("#merge-form button", "#log button")) {
			page.press(button, "Enter");
			page.awaitText("#notice.error", this.branch + " has 1 uncommitted change. Commit or discard first");
		}
		assertThat(read(this.branch, "versions/changes", "$")).hasSize(1);
		commit(this.branch);
		page.awaitTrue("document.getElementById('notice').textContent === ''");
	}

	@Test
	void mergeNamesTheMemberWhoWasDeleted() {
		this.api.delete("/api/employees/12?branch=" + this.branch).expectStatus().isNoContent();
		this.api.put("/api/teams/2/members/12?branch=" + this.other).expectStatus().isNoContent();
		commit(this.other);
		commit(this.branch);
		page.open(page.evaluate("location.href").asString());
		page.choose("#merge-from", this.other);
		page.press("#merge-form button", "Enter");
		page.awaitText("#notice.error", "Nothing was merged: “Liam Byrne in Product” is new on one branch");
	}

	private void rename(String branch, String name) {
		this.api.putBody("/api/employees/2?branch=" + branch, ApiClient.employee(name)).expectStatus().isOk();
	}

	private void commit(String branch) {
		this.api.post("/api/versions/commits?branch=" + branch, Map.of("message", "Work")).expectStatus().isCreated();
	}

	private List<Object> read(String branch, String path, String jsonPath) {
		return this.api.read("/api/" + path + "?branch=" + branch, jsonPath);
	}

}
