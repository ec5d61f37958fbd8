/**
 * The command that shows an archive, and the reading of rows for a restore or an export.
 */
@NullMarked
package io.github.dqlite4j.tool.backup.internal;

import org.jspecify.annotations.NullMarked;
