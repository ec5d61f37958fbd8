/**
 * Describes rows in messages. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.versions.internal.text;

import org.jspecify.annotations.NullMarked;
