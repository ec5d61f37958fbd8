/**
 * Gives a new cluster its first data, from an archive or from backups.
 */
@NullMarked
package io.github.dqlite4j.node.internal.restore;

import org.jspecify.annotations.NullMarked;
