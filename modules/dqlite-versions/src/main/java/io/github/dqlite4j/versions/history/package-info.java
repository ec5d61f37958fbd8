/**
 * Stores versions in additional tables, which are filled by triggers.
 */
@NullMarked
package io.github.dqlite4j.versions.history;

import org.jspecify.annotations.NullMarked;
