package io.github.dqlite4j.spring.boot.autoconfigure.events;

import reactor.core.publisher.Mono;

/**
 * The counterpart of {@link ClusterEvents} for R2DBC.
 */
@FunctionalInterface
public interface ReactiveClusterEvents {

	/**
	 * Publish an event when the transaction of the subscriber commits, or at once if
	 * there is none.
	 * @param event a {@link ClusterWide} record
	 * @return a publisher that does so when it is subscribed to
	 */
	Mono<Void> publish(Object event);

}
