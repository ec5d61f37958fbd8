package io.github.dqlite4j.spring.internal.cache;

import org.springframework.cache.Cache;

/**
 * What the application gets in place of one of its caches.
 */
public interface CacheView extends Cache {

	/**
	 * Return the application's own cache, which holds the values.
	 */
	Cache local();

}
