package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.membership.OwnCluster;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpointAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how a switch of the log format shows while it waits.
 */
class WaitingSwitchTests {

	@Test
	void healthNamesTheMemberAndStaysUp(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).diskReserve(0).start();
				NodeSession session = new NodeSession(TcpAddress.resolve(node.address()), Awaiting.DEADLINE)) {
			ClusterAdministration cluster = new ClusterAdministration(List.of(NodeAddress.parse(node.address())),
					Awaiting.DEADLINE);
			String silent = FreePort.address();
			cluster.add(2, NodeAddress.parse(silent));
			session.ask(Request.openClusterDatabase(), Response.Empty.class);
			OwnCluster.setLogFormat(session, 0);
			Monitored.application("nodes=" + node.address())
				.withConfiguration(AutoConfigurations.of(DqliteEndpointAutoConfiguration.class))
				.withPropertyValues("management.endpoints.web.exposure.include=dqlite")
				.run((context) -> {
					HealthIndicator indicator = context.getBean("dqliteHealthContributor", HealthIndicator.class);
					Awaiting.until("the switch shows", () -> indicator.health().getDetails().containsKey("upgrade"));
					Health health = indicator.health();
					assertThat(health.getStatus()).isEqualTo(Status.UP);
					assertThat(health.getDetails().get("upgrade")).asString()
						.contains("from log format 1 to 4 waits for " + silent + " (does not respond).")
						.isEqualTo(context.getBean(DqliteEndpoint.class).cluster().upgrade());
					cluster.remove(2);
					Awaiting.until("nothing waits", () -> !indicator.health().getDetails().containsKey("upgrade"));
				});
		}
	}

}
