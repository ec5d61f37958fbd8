/**
 * Checks SQL scripts for other databases.
 */
@NullMarked
package io.github.dqlite4j.tool.migration;

import org.jspecify.annotations.NullMarked;
