/**
 * The format of the branches and tags in a backup, which the tool reads.
 */
@NullMarked
package io.github.dqlite4j.client.backup.internal;

import org.jspecify.annotations.NullMarked;
