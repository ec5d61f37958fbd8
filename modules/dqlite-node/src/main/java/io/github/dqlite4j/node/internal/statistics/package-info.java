/**
 * Keeps the statistics of the query planner up to date. The entry is
 * {@code StatisticsKeeper}. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.statistics;

import org.jspecify.annotations.NullMarked;
