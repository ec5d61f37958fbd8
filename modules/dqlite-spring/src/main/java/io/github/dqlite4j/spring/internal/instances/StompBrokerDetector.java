package io.github.dqlite4j.spring.internal.instances;

import java.util.stream.Stream;

/**
 * Finds Spring's in-memory STOMP broker.
 */
public final class StompBrokerDetector implements Detector {

	@Override
	public Stream<PerInstanceItem> find(Singletons beans) {
		if (!beans.contains("org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler")) {
			return Stream.empty();
		}
		return Stream.of(new PerInstanceItem("stomp-broker",
				"A message reaches only the clients of the instance that sends it.",
				"Use enableStompBrokerRelay, or send from the @EventListener of a @ClusterWide record and mark this as intended."));
	}

}
