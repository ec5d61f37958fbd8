package io.github.dqlite4j.spring.internal.cache;

import java.util.List;

/**
 * What is to be done for the caches of an application.
 *
 * @param enabled whether to touch them at all
 * @param hasVersions whether a thread can select a branch or a commit
 * @param perInstance the names of the cache managers that need no invalidation
 */
public record CacheSettings(boolean enabled, boolean hasVersions, List<String> perInstance) {

}
