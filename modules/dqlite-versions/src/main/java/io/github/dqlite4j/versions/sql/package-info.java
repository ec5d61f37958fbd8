/**
 * SQL for versions, with the same procedures, functions and tables as in Dolt.
 */
@NullMarked
package io.github.dqlite4j.versions.sql;

import org.jspecify.annotations.NullMarked;
