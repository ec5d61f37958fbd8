/**
 * Keeps local caches right on all instances. {@code CacheBeanPostProcessor} hands the
 * application a {@code ClusterCache} for each of its caches. Puts and evictions wait in
 * the {@code Changes} of their transaction, and {@code InvalidationLog} carries them to
 * the other instances. A value is served while its entry in {@code Stamps} is no older
 * than the {@code Invalidations} of its key.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.cache;

import org.jspecify.annotations.NullMarked;
