package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterEventPublisher}.
 */
class ClusterEventPublisherTests {

	@Test
	void eachKindOfChangeBecomesItsEvent() {
		NodeAddress first = new NodeAddress("10.0.0.1", 9001);
		NodeAddress second = new NodeAddress("10.0.0.2", 9001);
		List<Object> events = new ArrayList<>();
		List.of(new ClusterChange.LeaderChanged("app", second, first),
				new ClusterChange.MembershipChanged("app", member(1), member(2), member(3), member(4)),
				new ClusterChange.QuorumLost("app", "none answers"),
				new ClusterChange.QuorumRegained("app", second, Duration.ofSeconds(5)))
			.forEach(new ClusterEventPublisher(events::add));
		assertThat(events).hasSameSizeAs(ClusterChange.class.getPermittedSubclasses())
			.containsExactly(new LeaderChangedEvent("app", second, first),
					new MembershipChangedEvent("app", member(1), member(2), member(3), member(4)),
					new QuorumLostEvent("app", "none answers"),
					new QuorumRegainedEvent("app", second, Duration.ofSeconds(5)));
	}

	private static List<NodeInfo> member(int id) {
		return List.of(new NodeInfo(id, "10.0.0." + id + ":9001", NodeRole.VOTER));
	}

}
