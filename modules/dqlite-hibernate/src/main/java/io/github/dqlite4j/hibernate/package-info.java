/**
 * Hibernate dialect for dqlite and its resolver.
 * <p>
 * {@link io.github.dqlite4j.hibernate.DqliteDialect} combines the column types, the SQL
 * generation, the schema tools and the conversion of exceptions. Types, functions,
 * sequences and JSON have their own packages.
 */
@NullMarked
package io.github.dqlite4j.hibernate;

import org.jspecify.annotations.NullMarked;
