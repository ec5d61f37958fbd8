package io.github.dqlite4j.spring.internal.cache;

import javax.cache.configuration.CompleteConfiguration;

import com.github.benmanes.caffeine.cache.LoadingCache;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.NullValue;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * What we need of a local cache beyond Spring's interface. Each library has a class of
 * its own, which is only loaded if the application uses that library.
 */
interface Store {

	AbstractValueAdaptingCache cache();

	/** Looks for a key without touching statistics or expiry. */
	boolean contains(Object key);

	/** Whether {@code get} runs a loader that was configured with the cache. */
	default boolean loads() {
		return false;
	}

	default @Nullable ValueWrapper getWithoutLoading(Object key) {
		return cache().get(key);
	}

	/** Why the cache can't be kept right, if it can't. */
	default @Nullable String obstacle() {
		return null;
	}

	record OfMap(ConcurrentMapCache cache) implements Store {

		@Override
		public boolean contains(Object key) {
			return this.cache.getNativeCache().containsKey(key);
		}

	}

	record OfCaffeine(AbstractValueAdaptingCache cache) implements Store {

		@Override
		public boolean contains(Object key) {
			return ((CaffeineCache) this.cache).getNativeCache().asMap().containsKey(key);
		}

		@Override
		public boolean loads() {
			return this.cache.getNativeCache() instanceof LoadingCache;
		}

		@Override
		public @Nullable ValueWrapper getWithoutLoading(Object key) {
			if (!loads()) {
				return this.cache.get(key);
			}
			Object value = ((CaffeineCache) this.cache).getNativeCache().getIfPresent(key);
			return (value != null) ? new SimpleValueWrapper((value instanceof NullValue) ? null : value) : null;
		}

		@Override
		public @Nullable String obstacle() {
			// Caffeine tells this only by the name of the class that it has chosen
			return ((CaffeineCache) this.cache).getNativeCache().asMap().getClass().getSimpleName().startsWith("W")
					? "it has weak keys" : null;
		}

	}

	record OfJCache(AbstractValueAdaptingCache cache) implements Store {

		@Override
		public boolean contains(Object key) {
			return ((JCacheCache) this.cache).getNativeCache().containsKey(key);
		}

		@Override
		@SuppressWarnings("unchecked")
		public @Nullable String obstacle() {
			CompleteConfiguration<?, ?> settings;
			try {
				settings = ((JCacheCache) this.cache).getNativeCache().getConfiguration(CompleteConfiguration.class);
			}
			catch (IllegalArgumentException ex) {
				// a provider need not describe a cache that was configured in its own way
				return null;
			}
			return (settings.isReadThrough() || settings.isWriteThrough()) ? "it reads or writes through" : null;
		}

	}

}
