package io.github.dqlite4j.spring.internal.health;

import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Checks the health of a pool only while the cluster has a leader. Without a leader, the
 * pool would wait for its connection timeout, which is 30 seconds by default and longer
 * than most callers wait.
 */
public final class LeaderFirstHealthIndicator extends AbstractHealthIndicator {

	private final HealthIndicator pool;

	private final ObjectProvider<ClusterObserver> observer;

	/**
	 * Create the indicator.
	 * @param pool Boot's indicator of the data source
	 */
	public LeaderFirstHealthIndicator(HealthIndicator pool, ObjectProvider<ClusterObserver> observer) {
		super("The dqlite cluster has no reachable leader");
		this.pool = pool;
		this.observer = observer;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) throws Exception {
		ClusterObserver cluster = this.observer.getObject();
		cluster.leader(cluster.patience());
		Health health = this.pool.health();
		if (health != null) {
			builder.status(health.getStatus()).withDetails(health.getDetails());
		}
	}

}
