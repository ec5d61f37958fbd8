package io.github.dqlite4j.sample;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.test.web.servlet.client.RestTestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A user goes on working while the page's instance is killed or frozen. The test runs the
 * launcher of {@code -Pcluster}, and presses its keys.
 */
@Tag("browser")
class FailoverPageTests {

	private int webPort;

	private ClusterCommand launcher;

	private Browser page;

	@Test
	void workOutlivesThePagesInstance(@TempDir Path directory) throws Exception {
		this.webPort = ClusterCommand.firstOfThreePorts();
		try (ClusterCommand command = ClusterCommand.withoutMaven(directory, this.webPort,
				ClusterCommand.firstOfThreePorts()); Browser browser = new Browser(Browser.program().orElseThrow())) {
			this.launcher = command;
			this.page = browser;
			command.awaitOutput("The cluster is ready");
			command.type("s");
			command.awaitOutput("All instances are running");
			opensBranchesAfterItsInstanceIsKilled();
			command.restart(1);
			browser.awaitText("#cluster-status", "3 of 3 members are up to date");
			savesOnceAcrossAFrozenInstance();
		}
	}

	private void opensBranchesAfterItsInstanceIsKilled() throws IOException, InterruptedException {
		this.page.open(url("Instance 1"));
		this.page.awaitText(".leader .name", "Instance");
		String leader = this.page.textOf(".leader .name");
		this.page.open(url(leader));
		this.page.press("#toggle-writes", "Enter");
		this.page.type("#branch-name", "rescue");
		this.launcher.type("k");
		this.launcher.awaitOutput(leader + " was the leader, and is killed");
		this.page.press("#branch-name", "Enter");
		this.page.awaitText("#notice", "The branch rescue was created");
		assertThat(this.page.textOf("#teams-title")).endsWith("on rescue");
		this.page.choose("#branch", "main");
		this.page.awaitText("#teams-title", "on main");
		this.page.choose("#branch", "rescue");
		this.page.awaitText("#teams-title", "on rescue");
		this.page.press("#delete-branch", "Enter");
		this.page.awaitText("#notice", "The branch rescue was deleted");
		try (HttpClient client = HttpClient.newHttpClient()) {
			URI home = URI.create(this.page.evaluate("document.querySelector('h1 a').href").asString());
			assertThat(client.send(HttpRequest.newBuilder(home).build(), BodyHandlers.ofString()).body())
				.contains("People and teams");
		}
	}

	private void savesOnceAcrossAFrozenInstance() throws IOException, InterruptedException {
		// a follower, so that the others answer while it is frozen
		String frozen = this.page.textOf(".member:not(.leader) .name");
		this.page.open(url(frozen));
		this.page.press("#toggle-writes", "Enter");
		this.page.typeEmployee("Once");
		// holds the write back until the instance for which it is meant is frozen
		this.page.evaluate(
				"""
						{
							const real = fetch;
							window.fetch = (url, options) => options.method !== 'POST' ? real(url, options) : new Promise((resolve) => {
								window.fetch = real;
								window.release = () => resolve(real(url, options));
								window.held = { url: String(url), options: { ...options, signal: undefined } };
							});
						}""");
		this.page.press("#firstName", "Enter");
		this.page.awaitTrue("window.held?.url.startsWith('" + url(frozen) + "')");
		signal("STOP", frozen);
		try {
			this.page.evaluate("release()");
			this.page.awaitText("#notice.error", "Your change was not confirmed");
			this.page.press("#firstName", "Enter");
			this.page.awaitText("#notice:not(.error)", "Once Sample was added");
		}
		finally {
			signal("CONT", frozen);
		}
		// nothing tells when the resumed instance has dealt with the first attempt, so it
		// gets the same one again
		this.page.evaluate("fetch(held.url, held.options).then(({ status }) => window.answered = status)");
		this.page.awaitTrue("window.answered === 201");
		ApiClient api = new ApiClient(RestTestClient.bindToServer().baseUrl(url(frozen)).build());
		assertThat(api.<List<Object>>read("/api/employees", "$[?(@.firstName == 'Once')]")).hasSize(1);
	}

	private void signal(String signal, String instance) throws IOException, InterruptedException {
		String command = "kill -" + signal + " " + this.launcher.processOf(instance).pid();
		assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).isZero();
	}

	private String url(String instance) {
		return "http://127.0.0.1:" + (this.webPort + Integer.parseInt(instance.substring("Instance ".length())) - 1);
	}

}
