package io.github.dqlite4j.sample;

import java.io.IOException;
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
 * Two pages on one branch, each in a browser of its own, so that a question in one leaves
 * the other usable.
 */
@Tag("browser")
@ApiTest
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no versions")
class TwoTabsTests {

	private static final String BRUNO = "[data-employee=\"2\"]";

	@AutoClose
	private static Browser a;

	@AutoClose
	private static Browser b;

	private final String branch = ApiClient.uniqueName("tabs");

	@Autowired
	private ApiClient api;

	@BeforeAll
	static void start() throws IOException, InterruptedException {
		a = new Browser(Browser.program().orElseThrow());
		b = new Browser(Browser.program().orElseThrow());
	}

	@BeforeEach
	void open(@LocalServerPort int port) {
		this.api.post("/api/versions/branches", Map.of("name", this.branch)).expectStatus().isCreated();
		List.of(a, b).forEach((tab) -> tab.open("http://127.0.0.1:" + port + "/?on=" + this.branch));
	}

	@ParameterizedTest
	@ValueSource(strings = { "#discard", "#log li:nth-child(2) .reset", "#delete-branch" })
	void openQuestionDestroysNeitherLaterCommitsNorLaterChanges(String button) {
		change(a, "#title", "Earlier");
		commit("Earlier");
		change(a, "#title", "First");
		b.awaitText("#changes", "First");
		assertThat(b.ask(button)).contains("1 uncommitted change");
		commit("One");
		change(a, "#title", "Second");
		commit("Two");
		confirmInVain();
		assertThat(this.<List<String>>read("versions/commits", "$[*].message")).startsWith("Two", "One");

		change(a, "#title", "Asked about");
		b.awaitText("#changes", "Asked about");
		b.ask(button);
		change(a, "#lastName", "Not asked about");
		confirmInVain();
		assertThat(this.<String>read("employees/2", "lastName")).isEqualTo("Not asked about");

		b.awaitText("#changes", "Not asked about");
		b.press(button, "Enter");
		b.awaitTrue("/ (was|were) (discarded|reset|deleted)/.test(document.getElementById('notice').textContent)");
		assertThat(b.textOf("#teams")).doesNotContain("sked about");
	}

	private void confirmInVain() {
		b.answer(true);
		b.awaitText("#notice.error", "has other commits or uncommitted changes than when you looked at it");
	}

	@Test
	void staleFormKeepsTheChangesOfBoth() {
		b.press(BRUNO, "Enter");
		change(a, "#title", "Lead");
		b.type("#lastName", "Married");
		b.press("#lastName", "Enter");
		b.awaitText("#notice", "Bruno Married was changed");
		assertThat(this.<String>read("employees/2", "title")).isEqualTo("Lead");
	}

	@Test
	void sameFieldInBothTabsKeepsTheTextAndAsks() {
		for (Map.Entry<String, String> form : Map.of(BRUNO, "#title", "[data-team=\"1\"]", "#teamName").entrySet()) {
			String field = form.getValue();
			b.press(form.getKey(), "Enter");
			b.type(field, "Mine");
			change(a, form.getKey(), field, "Theirs");
			b.press(field, "Enter");
			b.awaitText(field + "-error", "someone else has changed this to “Theirs”");
			b.awaitText("#notice.error", "Nothing was saved");
			assertThat(b.valueOf(field)).isEqualTo("Mine");
			b.press(field, "Enter");
			b.awaitText("#notice:not(.error)", "was changed");
			assertThat(b.textOf("#teams")).contains("Mine").doesNotContain("Theirs");
		}
	}

	@Test
	void deletionStopsAtAChangeAndAFormOutlivesItsEmployee() {
		b.press(BRUNO, "Enter");
		assertThat(b.ask("#employee-form .delete")).contains("Bruno Keller");
		change(a, "#title", "Promoted");
		b.answer(true);
		b.awaitText("#notice.error", "Nothing was deleted");
		assertThat(b.valueOf("#title")).isEqualTo("Promoted");

		a.press(BRUNO, "Enter");
		a.type("#title", "Typed");
		b.press("#employee-form .delete", "Enter");
		b.awaitText("#notice", "Bruno Keller was deleted");
		a.press("#title", "Enter");
		a.awaitText("#notice.error", "someone else has deleted Bruno Keller");
		assertThat(a.valueOf("#title")).isEqualTo("Typed");
		assertThat(a.textOf("#employee-title")).isEqualTo("New employee");
	}

	@Test
	void deletionOfATeamStopsAtANewMember() {
		b.press("[data-team=\"3\"]", "Enter");
		b.ask("#team-form .delete");
		a.typeEmployee("Late");
		a.choose("#team", 3);
		a.press("#firstName", "Enter");
		a.awaitText("#notice", "joined Customer Success");
		b.answer(true);
		b.awaitText("#notice.error", "Nothing was deleted");
		b.awaitText("#teams", "Late");
		b.press("#team-form .delete", "Enter");
		b.awaitText("#notice", "Customer Success was deleted");
	}

	@Test
	void outdatedChoicesOfAMergeAreAskedAgain(@LocalServerPort int port) {
		String other = ApiClient.uniqueName("other");
		this.api.post("/api/versions/branches", Map.of("name", other)).expectStatus().isCreated();
		change(a, "#title", "Ours");
		commit("Ours");
		a.open("http://127.0.0.1:" + port + "/?on=" + other);
		change(a, "#title", "First");
		commit("First");
		b.open("http://127.0.0.1:" + port + "/?on=" + this.branch);
		b.choose("#merge-from", other);
		b.press("#merge-form [type=submit]", "Enter");
		b.awaitText("#conflicts", "First");
		b.evaluate("document.querySelector('#conflicts [value=THEIRS]').click()");
		change(a, "#title", "Second");
		commit("Second");
		b.press("#conflicts button", "Enter");
		b.awaitText("#conflicts", "Second");
		assertThat(this.<String>read("employees/2", "title")).isEqualTo("Ours");
	}

	@Test
	void employeeIsNotAddedWithoutATeamThatIsGone() {
		b.typeEmployee("Late");
		b.choose("#team", 3);
		a.press("[data-team=\"3\"]", "Enter");
		a.press("#team-form .delete", "Enter");
		b.awaitTrue("!document.getElementById('team-3')");
		b.press("#firstName", "Enter");
		b.awaitText("#notice.error", "Nothing was saved: the team Customer Success no longer exists");
		assertThat(b.valueOf("#firstName")).isEqualTo("Late");
		assertThat(this.<List<String>>read("employees", "$[*].firstName")).doesNotContain("Late");
	}

	@Test
	void pageOfADeletedBranchSaysSoAndOpensAnother() {
		a.press("#delete-branch", "Enter");
		b.awaitText("#branch option:checked", "(does not exist)");
		b.awaitText("#notice.error", "There is no branch");
		b.choose("#branch", "main");
		b.awaitText("#teams-title", "on main");
		assertThat(b.textOf("#notice")).isEmpty();
	}

	private static void change(Browser tab, String field, String value) {
		change(tab, BRUNO, field, value);
	}

	private static void change(Browser tab, String link, String field, String value) {
		tab.press(link, "Enter");
		tab.type(field, value);
		tab.press(field, "Enter");
		tab.awaitText("#notice:not(.error)", "was changed");
	}

	private static void commit(String message) {
		a.type("#message", message);
		a.press("#message", "Enter");
		a.awaitText("#notice", "Committed “" + message + "”");
	}

	private <T> T read(String path, String jsonPath) {
		return this.api.read("/api/" + path + "?branch=" + this.branch, jsonPath);
	}

}
