/**
 * The format of a backup's checksums, branches and tags, which the tool reads, and how
 * large files are written.
 */
@NullMarked
package io.github.dqlite4j.client.backup.internal;

import org.jspecify.annotations.NullMarked;
