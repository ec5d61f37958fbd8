package io.github.dqlite4j.spring.boot.autoconfigure.tls;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests applications with the secret of a cluster.
 */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class SecretPropertyTests {

	private final String secret = ClusterSecret.generate().text();

	@RegisterExtension
	private final TlsApplications applications = new TlsApplications();

	@TempDir
	private Path directory;

	@Test
	@Tag("slow")
	void closesANodeInItsOwnProcess(CapturedOutput output) {
		ApplicationContext member = this.applications.start(List.of(), "node.data-dir=" + this.directory,
				"node.isolation=process", "secret=" + this.secret);
		member.getBean(JdbcTemplate.class).execute("create table t (n integer)");
		String url = "jdbc:dqlite://" + member.getBean(LocalNode.class).address() + "/app";
		ApplicationContext client = this.applications
			.start(List.of("spring.datasource.url=" + url, "spring.datasource.password=" + this.secret));
		assertThat(client.getBean(JdbcTemplate.class).update("insert into t values (1)")).isOne();
		assertThatThrownBy(() -> DriverManager.getConnection(url)).hasMessageContaining("give the secret");
		assertThatThrownBy(() -> DriverManager.getConnection(url, "", ClusterSecret.generate().text()))
			.hasMessageContaining("does not have this secret");
		Awaiting.untilAsserted("the refusal is logged", () -> assertThat(output).contains("has another secret"));
		assertThat(ProcessHandle.current().children().map((child) -> child.info().toString())).isNotEmpty()
			.noneMatch(ClusterSecret::isIn);
		assertThat(output).doesNotContain(this.secret);
	}

	@Test
	void applicationWithATokenReadsAndIsHealthyButRunsNoNode(CapturedOutput output) throws Exception {
		ApplicationContext member = this.applications.start(List.of(),
				"node.data-dir=" + this.directory.resolve("member"), "secret=" + this.secret);
		member.getBean(JdbcTemplate.class).execute("create table t (n integer)");
		String address = member.getBean(LocalNode.class).address().toString();
		ClientTls tls = new ClientTls(ClusterSecret.parse(this.secret).forClient(null));
		ReaderId ann = ReaderId.random("ann");
		new ClusterAdministration(NodeAddress.parseList(address), Awaiting.DEADLINE, tls)
			.readersAfter(ReaderTable.add(ann));
		String token = tls.tokenOf(ann);
		ApplicationContext reader = this.applications.start(List.of("spring.datasource.password=" + token),
				"nodes=" + address, "database=app");
		JdbcTemplate jdbc = reader.getBean(JdbcTemplate.class);
		assertThat(jdbc.queryForList("select * from t")).isEmpty();
		assertThatThrownBy(() -> jdbc.update("delete from t")).hasStackTraceContaining("permission denied");
		HealthIndicator health = reader.getBean("dqliteHealthContributor", HealthIndicator.class);
		Awaiting.until("it is healthy", () -> health.health().getStatus().getCode().equals("UP"));
		assertThatThrownBy(() -> this.applications.start(List.of(), "node.data-dir=" + this.directory.resolve("reader"),
				"secret=" + token))
			.hasStackTraceContaining("can't run a dqlite node");
		assertThat(output).doesNotContain(token);
	}

	@Test
	void saysThatPlainTextIsStillAccepted(CapturedOutput output) {
		ApplicationContext member = this.applications.start(List.of(), "node.data-dir=" + this.directory,
				"secret=" + this.secret + ",plain");
		TlsApplications.observe(member);
		assertThat(member.getBean("dqliteHealthContributor", HealthIndicator.class).health().getDetails())
			.containsKey("access");
		assertThat(output).contains("still accepts plain text").doesNotContain(this.secret);
		assertThat(member.getBean(SanitizingFunction.class)
			.apply(new SanitizableData(null, "any", this.secret))
			.getValue()).isEqualTo("******");
	}

	@Test
	void doesNotStartWithAnEmptyOrMisplacedSecret(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.start(List.of(), "node.data-dir=" + this.directory, "secret="))
			.hasStackTraceContaining("the secret is empty");
		assertThatThrownBy(
				() -> this.applications.start(List.of(), "node.data-dir=" + this.directory, "secert=" + this.secret))
			.hasStackTraceContaining("secert");
		assertThat(output).doesNotContain(this.secret);
	}

	@Test
	void warnsOfPasswordsAndGrantsThatProtectNothing(CapturedOutput output) {
		ApplicationContext member = this.applications.start(List.of("spring.datasource.password=tiger"),
				"node.data-dir=" + this.directory);
		JdbcTemplate jdbc = member.getBean(JdbcTemplate.class);
		jdbc.execute("create table t (n integer); create user ann password 'tiger'; grant select on t to ann");
		assertThat(output).contains("CREATE USER has no effect", "GRANT has no effect");
		assertThat(output).contains("spring.datasource.password protects nothing").doesNotContain("tiger");
	}

}
