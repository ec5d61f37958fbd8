package io.github.dqlite4j.spring.boot.autoconfigure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Properties of the invalidation of caches on all instances.
 */
public class DqliteCacheProperties {

	/**
	 * Whether evictions, puts and clears of local caches invalidate them on all
	 * instances, and branches bypass all caches. By default, it is on if the application
	 * has join, connects to a cluster or has versions.
	 */
	private @Nullable Boolean enabled;

	/**
	 * How long reads may trust the last poll for invalidations. With 0, each hit asks the
	 * database and is never stale, as in transactions that may write. Otherwise at least
	 * 200ms.
	 */
	private Duration maxStaleness = Duration.ZERO;

	public @Nullable Boolean getEnabled() {
		return this.enabled;
	}

	public void setEnabled(@Nullable Boolean enabled) {
		this.enabled = enabled;
	}

	public Duration getMaxStaleness() {
		return this.maxStaleness;
	}

	public void setMaxStaleness(Duration maxStaleness) {
		this.maxStaleness = maxStaleness;
	}

}
