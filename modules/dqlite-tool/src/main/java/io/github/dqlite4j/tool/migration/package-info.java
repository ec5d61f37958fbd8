/**
 * Checks SQL scripts for other databases, and the data of existing ones.
 */
@NullMarked
package io.github.dqlite4j.tool.migration;

import org.jspecify.annotations.NullMarked;
