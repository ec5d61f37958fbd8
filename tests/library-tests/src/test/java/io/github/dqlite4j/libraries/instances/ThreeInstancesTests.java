package io.github.dqlite4j.libraries.instances;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three instances with the recommended settings start at once. A login survives the
 * instance that made it, which is also the leader, and each job runs once.
 */
@Tag("slow")
class ThreeInstancesTests {

	private final String secret = ClusterSecret.generate().text();

	private final Map<String, JavaProcess> instances = new LinkedHashMap<>();

	private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

	@TempDir
	private Path directory;

	private JdbcClient jdbc;

	@AfterEach
	void stop() {
		this.instances.values().forEach(JavaProcess::close);
	}

	@Test
	void loginSurvivesItsInstanceAndJobsRunOnce() throws Exception {
		List<String> nodes = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		String join = String.join(",", nodes);
		for (String node : nodes) {
			this.instances.put(node, start(node, join));
		}
		this.instances.values().forEach((instance) -> instance.awaitLine("port "));
		String url = "jdbc:dqlite://" + join + "/app";
		this.jdbc = JdbcClient.create(new DriverManagerDataSource(url, "test", this.secret));
		Properties login = new Properties();
		login.setProperty("password", this.secret);
		ClusterObserver cluster = new ClusterObserver(DqliteUrl.parse(url, login));
		Awaiting.until("all three vote",
				() -> cluster.members().stream().filter((member) -> member.role() == NodeRole.VOTER).count() == 3);
		String leader = cluster.leader(Awaiting.DEADLINE).toString();

		assertThat(getFromAll("/user")).extracting(HttpResponse::statusCode).containsOnly(302);
		logIn(leader);
		assertThat(getFromAll("/user")).extracting(HttpResponse::body).containsExactly("ada", "ada", "ada");
		assertThat(runsWhenDue()).containsExactly("databaseTime", "leader", "ownTime");

		try (JavaProcess killed = this.instances.remove(leader)) {
			killed.kill();
		}
		assertThat(getFromAll("/user")).extracting(HttpResponse::body).containsExactly("ada", "ada");
		assertThat(runsWhenDue()).as("while ShedLock's locks are still held").containsExactly("leader");
		this.jdbc.sql("UPDATE shedlock SET lock_until = '2000-01-01 00:00:00'").update();
		assertThat(runsWhenDue()).containsExactly("databaseTime", "leader", "ownTime");
		assertThat(this.instances.values()).allSatisfy(
				(instance) -> assertThat(instance.output()).doesNotContain("assume a single", "may be incomplete"));
	}

	private void logIn(String node) throws Exception {
		String page = this.browser.send(request(node, "/login").build(), BodyHandlers.ofString()).body();
		String token = Pattern.compile("name=\"_csrf\".*?value=\"(.*?)\"")
			.matcher(page)
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
		this.browser.send(request(node, "/login").header("Content-Type", "application/x-www-form-urlencoded")
			.POST(HttpRequest.BodyPublishers.ofString("username=ada&password=pens&_csrf=" + token))
			.build(), BodyHandlers.discarding());
	}

	private List<String> runsWhenDue() {
		this.jdbc.sql("DELETE FROM run").update();
		assertThat(getFromAll("/due")).extracting(HttpResponse::statusCode).containsOnly(200);
		return this.jdbc.sql("SELECT job FROM run ORDER BY job").query(String.class).list();
	}

	private List<HttpResponse<String>> getFromAll(String path) {
		List<CompletableFuture<HttpResponse<String>>> responses = this.instances.keySet()
			.stream()
			.map((node) -> this.browser.sendAsync(request(node, path).build(), BodyHandlers.ofString()))
			.toList();
		return responses.stream().map(CompletableFuture::join).toList();
	}

	private HttpRequest.Builder request(String node, String path) {
		return HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:" + this.instances.get(node).awaitLine("port ") + path))
			.header("Accept", "text/html")
			.timeout(Awaiting.DEADLINE);
	}

	private JavaProcess start(String node, String join) throws IOException {
		String dqlite = "--spring.datasource.dqlite.";
		return JavaProcess.start(ShopApplication.class, "--libraries=tomcat,servlet,webmvc,http,security,session",
				"--server.address=127.0.0.1", "--server.port=0", dqlite + "secret=" + this.secret,
				dqlite + "node.address=" + node, dqlite + "node.join=" + join,
				dqlite + "node.data-dir=" + this.directory.resolve("node" + this.instances.size()),
				dqlite + "node.archive=file:" + Files.createDirectories(this.directory.resolve("archive")),
				"--spring.session.jdbc.initialize-schema=always", "--spring.sql.init.mode=always",
				"--spring.sql.init.schema-locations=classpath:db/run.sql,classpath:db/shedlock.sql",
				"--spring.security.user.name=ada", "--spring.security.user.password=pens");
	}

}
