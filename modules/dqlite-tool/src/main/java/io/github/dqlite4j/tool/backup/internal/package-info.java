/**
 * The command that shows an archive.
 */
@NullMarked
package io.github.dqlite4j.tool.backup.internal;

import org.jspecify.annotations.NullMarked;
