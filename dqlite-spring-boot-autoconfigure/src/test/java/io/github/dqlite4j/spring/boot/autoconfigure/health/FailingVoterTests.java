package io.github.dqlite4j.spring.boot.autoconfigure.health;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpointAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What health, the endpoint and the log of a sound instance say about another voter.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class FailingVoterTests {

	private static final String WARNING = "The next failure stops the dqlite cluster";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DataSourceAutoConfiguration.class, DqliteClusterAutoConfiguration.class,
				DqliteHealthContributorAutoConfiguration.class, DqliteEndpointAutoConfiguration.class))
		.withPropertyValues("spring.datasource.dqlite.monitor-interval=100ms",
				"management.endpoints.web.exposure.include=dqlite");

	@TempDir
	private Path directory;

	@Test
	void warnsWhileAVoterIsBehindOrGone(CapturedOutput log) throws Exception {
		String listen = FreePort.address();
		try (CuttingProxy link = new CuttingProxy(listen);
				DqliteNode first = DqliteNode.builder(this.directory.resolve("a")).start();
				DqliteNode second = join(first)) {
			String nodes = first.address() + "," + second.address();
			ClusterAdministration administration = new ClusterAdministration(
					List.of(NodeAddress.parse(first.address()), NodeAddress.parse(second.address())),
					Awaiting.DEADLINE);
			this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=" + nodes).run((application) -> {
				awaitState(application, second.address(), "ok", "UP");
				assertThat(log).doesNotContain(WARNING);
				try (DqliteNode third = DqliteNode.builder(this.directory.resolve("c"))
					.address(link.address())
					.bind(listen)
					.join(List.of(first.address()))
					.start(); Connection connection = DriverManager.getConnection("jdbc:dqlite://" + nodes + "/app")) {
					Awaiting.until("all vote",
							() -> administration.members().stream().allMatch((each) -> each.role() == NodeRole.VOTER));
					awaitState(application, third.address(), "ok", "UP");
					link.cutFrom((peer) -> peer != 0);
					Sql.execute(connection, "CREATE TABLE note (number INTEGER)");
					for (int i = 0; i < 1010; i++) {
						Sql.execute(connection, "INSERT INTO note VALUES (1)");
					}
					awaitState(application, third.address(), "behind", "WARNING");
					link.heal();
					awaitState(application, third.address(), "ok", "UP");
					// as after a loss of power, nothing comes back
					link.cut();
					awaitState(application, third.address(), "gone", "WARNING");
					assertThat(log).containsPattern("WARN.*" + WARNING + ".*" + third.address() + " is behind")
						.containsPattern("WARN.*" + WARNING + ".*" + third.address() + " is gone");
					administration.remove(third.id());
					Awaiting.until("two voters are a warning now",
							() -> log.getAll().contains("only 2 voters are left"));
					link.heal();
				}
			});
		}
	}

	private DqliteNode join(DqliteNode member) throws IOException {
		return DqliteNode.builder(this.directory.resolve("b")).join(List.of(member.address())).start();
	}

	private static void awaitState(ApplicationContext application, String member, String state, String status) {
		HealthIndicator indicator = application.getBean("dqliteHealthContributor", HealthIndicator.class);
		Awaiting.value("the health shows " + state, indicator::health,
				(health) -> health.getStatus().getCode().equals(status)
						&& health.getDetails().get("members") instanceof Map<?, ?> members
						&& state.equals(members.get(member)));
		Awaiting.value("the endpoint shows " + state, application.getBean(DqliteEndpoint.class)::cluster,
				(cluster) -> (cluster.warning() == null) == status.equals("UP") && cluster.nodes()
					.stream()
					.anyMatch((node) -> node.address().equals(member) && node.state().equals(state)));
	}

}
