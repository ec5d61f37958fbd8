/**
 * What the page needs to watch a failover: numbered writes, and access to all instances.
 */
@NullMarked
package io.github.dqlite4j.sample.heartbeat;

import org.jspecify.annotations.NullMarked;
