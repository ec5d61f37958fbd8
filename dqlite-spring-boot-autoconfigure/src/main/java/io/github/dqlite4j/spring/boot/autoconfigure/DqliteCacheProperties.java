package io.github.dqlite4j.spring.boot.autoconfigure;

import java.time.Duration;

/**
 * Properties of the invalidation of caches on all instances.
 */
public class DqliteCacheProperties {

	/**
	 * Whether evictions, puts and clears of local caches invalidate them on all
	 * instances.
	 */
	private boolean enabled;

	/**
	 * How long an instance serves from its caches after it has last heard from the
	 * database. At least 200ms.
	 */
	private Duration maxStaleness = Duration.ofSeconds(5);

	public boolean isEnabled() {
		return this.enabled;
	}

	public void setEnabled(boolean enabled) {
		this.enabled = enabled;
	}

	public Duration getMaxStaleness() {
		return this.maxStaleness;
	}

	public void setMaxStaleness(Duration maxStaleness) {
		this.maxStaleness = maxStaleness;
	}

}
