package io.github.dqlite4j.spring.boot.autoconfigure.tls;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests applications with {@code DQLITE_SECRET} in their environment, and without any
 * secret.
 */
@Timeout(120)
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SecretVariableTests {

	private final String secret = ClusterSecret.generate().text();

	private final List<String> variable = List.of("DQLITE_SECRET=" + this.secret);

	@RegisterExtension
	private final TlsApplications applications = new TlsApplications();

	@TempDir
	private Path directory;

	@Test
	void closesANodeAndLetsAClientIn(CapturedOutput output) {
		ApplicationContext member = this.applications.start(
				List.of("DQLITE_SECRET=" + this.secret, "spring.datasource.password=tiger"),
				"node.data-dir=" + this.directory);
		assertThatThrownBy(() -> DriverManager.getConnection(url(member))).hasMessageContaining("give the secret");
		assertAnswers(this.applications.start(this.variable, "nodes=" + member.getBean(LocalNode.class).address()));
		assertThat(output).doesNotContain(this.secret).doesNotContain("protects nothing");
	}

	@Test
	void propertyAndPasswordComeFirst() {
		String other = "DQLITE_SECRET=" + ClusterSecret.generate().text();
		ApplicationContext member = this.applications.start(List.of(other), "node.data-dir=" + this.directory,
				"secret=" + this.secret);
		assertAnswers(this.applications.start(
				List.of(other, "spring.datasource.url=" + url(member), "spring.datasource.password=" + this.secret)));
	}

	@Test
	void emptyVariableIsAnError() {
		assertThatThrownBy(() -> this.applications.start(List.of("DQLITE_SECRET="), "node.data-dir=" + this.directory))
			.hasStackTraceContaining("DQLITE_SECRET can't be used: the secret is empty");
		assertThat(this.directory).isEmptyDirectory();
	}

	@ParameterizedTest
	@ValueSource(strings = { "tiger", "plain" })
	void passwordOfAnotherDatabaseOpensNoPort(String password, CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.start(List.of("spring.datasource.password=" + password),
				"node.data-dir=" + this.directory, "node.address=192.0.2.1:9001"))
			.hasStackTraceContaining("without a secret");
		assertThat(output).contains("APPLICATION FAILED TO START", "DQLITE_SECRET=plain,NEW", "print('dqsec1_");
		assertThat(this.directory).isEmptyDirectory();
	}

	@ParameterizedTest
	@ValueSource(strings = { "in-process", "process" })
	void plainStaysOpenWithoutAWarning(String isolation, CapturedOutput output) throws SQLException {
		ApplicationContext member = this.applications.start(List.of("DQLITE_SECRET=plain"),
				"node.data-dir=" + this.directory, "node.isolation=" + isolation);
		assertAnswers(member);
		assertThat(Sql.number(url(member), "SELECT 7")).isEqualTo(7);
		TlsApplications.observe(member);
		assertThat(member.getBean("dqliteHealthContributor", HealthIndicator.class).health().getDetails())
			.doesNotContainKey("access");
		assertThat(output).doesNotContain("plain text");
	}

	@Test
	void temporaryDatabaseOfATestIgnoresIt() throws SQLException {
		assertThat(Sql.number(url(this.applications.start(this.variable)), "SELECT 7")).isEqualTo(7);
	}

	@Test
	void developmentNodeIgnoresIt() {
		assertAnswers(
				this.applications.start(this.variable, "node.data-dir=" + this.directory, "node.engine=development"));
	}

	private static void assertAnswers(ApplicationContext application) {
		assertThat(application.getBean(JdbcTemplate.class).queryForObject("SELECT 7", Integer.class)).isEqualTo(7);
	}

	private static String url(ApplicationContext member) {
		return "jdbc:dqlite://" + member.getBean(LocalNode.class).address() + "/app";
	}

}
