/**
 * Stores the versions of one branch in additional tables, which are filled by triggers.
 */
@NullMarked
package io.github.dqlite4j.versions.internal.storage;

import org.jspecify.annotations.NullMarked;
