/**
 * The store for {@code s3:} URLs, which {@code ArchiveStore.open} finds.
 */
@NullMarked
package io.github.dqlite4j.s3.internal;

import org.jspecify.annotations.NullMarked;
