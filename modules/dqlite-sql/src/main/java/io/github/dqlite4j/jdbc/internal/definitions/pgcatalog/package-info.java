/**
 * Answers queries of {@code pg_catalog} and {@code information_schema}.
 * {@link CatalogViews} is the entry. It finds each {@link CatalogView} in a statement,
 * and replaces it with the rows of {@link CatalogContent}.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code definitions/guards.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.pgcatalog;

import org.jspecify.annotations.NullMarked;
