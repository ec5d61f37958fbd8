/**
 * Auto-configuration of caches that stay right on all instances.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import org.jspecify.annotations.NullMarked;
