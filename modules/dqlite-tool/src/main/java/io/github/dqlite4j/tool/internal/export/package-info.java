/**
 * The command {@code export}. {@code ExportCommand} takes or checks a backup,
 * {@code PsqlScript} chooses its tables and sequences, and {@code TableExport} writes the
 * rows in the spelling of {@code PostgreSqlValues}. All that depends on the target is
 * decided during the load, by the procedures of {@code load.sql}.
 */
@NullMarked
package io.github.dqlite4j.tool.internal.export;

import org.jspecify.annotations.NullMarked;
