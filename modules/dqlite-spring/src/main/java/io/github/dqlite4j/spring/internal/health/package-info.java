/**
 * The health of the cluster and its data source. The entry is {@code
 * DqliteHealthIndicator}.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.health;

import org.jspecify.annotations.NullMarked;
