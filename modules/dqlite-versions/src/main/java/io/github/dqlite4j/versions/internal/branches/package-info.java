/**
 * The branches and tags of a database, and the changes that concern several branches.
 */
@NullMarked
package io.github.dqlite4j.versions.internal.branches;

import org.jspecify.annotations.NullMarked;
