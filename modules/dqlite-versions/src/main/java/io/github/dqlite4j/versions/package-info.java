/**
 * Commits, branches, diffs and merges for the data of a database.
 */
@NullMarked
package io.github.dqlite4j.versions;

import org.jspecify.annotations.NullMarked;
