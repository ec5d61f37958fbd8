/**
 * Finds leaks: {@code UsageMonitor} samples the processes of the nodes, and {@code Trend}
 * judges the samples.
 */
@NullMarked
package io.github.dqlite4j.chaos.usage;

import org.jspecify.annotations.NullMarked;
