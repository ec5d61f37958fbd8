/**
 * The API of a node: {@link DqliteNode} is the entry, and {@link NodeKey} has its
 * settings. The other classes assemble a node from the packages in {@code internal}, one
 * for each subject. {@link ClusterRecovery} does so for the tool, and is not API.
 */
@NullMarked
package io.github.dqlite4j.node;

import org.jspecify.annotations.NullMarked;
