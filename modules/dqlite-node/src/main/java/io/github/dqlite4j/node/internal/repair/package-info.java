/**
 * Finds damaged or lost files in a data directory, and mends them from the other files,
 * from memory or from other members. {@link DirectoryCheck} is the entry for a start, and
 * decides by what {@link StoppedNode} has read. Afterwards, {@link FileWatch},
 * {@link PageMender} and {@link DirectoryRescue} take over.
 */
@NullMarked
package io.github.dqlite4j.node.internal.repair;

import org.jspecify.annotations.NullMarked;
