/**
 * Leads connections and web requests to the selected version, and commits migrations. The
 * entry is {@code SelectedVersion}.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.versions;

import org.jspecify.annotations.NullMarked;
