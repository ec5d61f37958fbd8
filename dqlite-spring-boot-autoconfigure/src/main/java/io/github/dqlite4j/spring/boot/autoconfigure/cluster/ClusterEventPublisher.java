package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.util.function.Consumer;

import io.github.dqlite4j.spring.internal.cluster.ClusterChange;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.LeaderChanged;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.MembershipChanged;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.QuorumLost;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.QuorumRegained;

import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes what the monitor notices as a {@link ClusterEvent}.
 */
record ClusterEventPublisher(ApplicationEventPublisher publisher) implements Consumer<ClusterChange> {

	@Override
	public void accept(ClusterChange change) {
		this.publisher.publishEvent(eventOf(change));
	}

	private static ClusterEvent eventOf(ClusterChange change) {
		if (change instanceof LeaderChanged changed) {
			return new LeaderChangedEvent(changed.database(), changed.leader(), changed.previous());
		}
		if (change instanceof MembershipChanged changed) {
			return new MembershipChangedEvent(changed.database(), changed.members(), changed.added(), changed.removed(),
					changed.reassigned());
		}
		if (change instanceof QuorumLost lost) {
			return new QuorumLostEvent(lost.database(), lost.reason());
		}
		QuorumRegained regained = (QuorumRegained) change;
		return new QuorumRegainedEvent(regained.database(), regained.leader(), regained.outage());
	}

}
