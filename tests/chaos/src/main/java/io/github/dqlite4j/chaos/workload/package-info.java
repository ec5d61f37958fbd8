/**
 * The workloads, which use connection pools as applications do.
 */
@NullMarked
package io.github.dqlite4j.chaos.workload;

import org.jspecify.annotations.NullMarked;
