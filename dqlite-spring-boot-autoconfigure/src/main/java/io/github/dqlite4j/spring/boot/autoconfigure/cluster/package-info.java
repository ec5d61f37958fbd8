/**
 * Events of the cluster, methods that run beside its leader, and the auto-configuration
 * of its monitor.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import org.jspecify.annotations.NullMarked;
