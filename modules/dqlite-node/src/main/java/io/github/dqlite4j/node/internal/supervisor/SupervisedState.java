package io.github.dqlite4j.node.internal.supervisor;

import org.jspecify.annotations.Nullable;

/**
 * The state of a node's process.
 *
 * @param running whether the node is running
 * @param pid the id of its process, or of the last one
 * @param restarts the number of restarts
 * @param problem why the process last ended, or why it can't be restarted; {@code null}
 * if there was no problem
 */
public record SupervisedState(boolean running, long pid, int restarts, @Nullable String problem) {
}
