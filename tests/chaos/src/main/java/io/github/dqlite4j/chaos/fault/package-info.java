/**
 * The faults that are injected into the cluster.
 */
@NullMarked
package io.github.dqlite4j.chaos.fault;

import org.jspecify.annotations.NullMarked;
