/**
 * Chooses where native libraries and jars are unpacked before they are loaded.
 * {@link LibraryDirectory} is the entry.
 */
@NullMarked
package io.github.dqlite4j.node.internal.libraries;

import org.jspecify.annotations.NullMarked;
