/**
 * Watches the cluster. {@code ClusterObserver} asks it, and {@code ClusterMonitor} does
 * so regularly, for events and meters.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.cluster;

import org.jspecify.annotations.NullMarked;
