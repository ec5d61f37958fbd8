/**
 * Gives a new cluster its first data, from an archive or from backups, and keeps the
 * cluster that it replaces from starting again. {@link FirstData} and
 * {@link SuccessorCheck} are the entries.
 */
@NullMarked
package io.github.dqlite4j.node.internal.restore;

import org.jspecify.annotations.NullMarked;
