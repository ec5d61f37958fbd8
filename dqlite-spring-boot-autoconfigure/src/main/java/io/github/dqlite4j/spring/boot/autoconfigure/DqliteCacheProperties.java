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
	 * How long reads may trust the last poll for invalidations. With 0, each hit asks the
	 * database and is never stale, as in transactions that may write. Otherwise at least
	 * 200ms.
	 */
	private Duration maxStaleness = Duration.ZERO;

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
