/**
 * What all rules for definitions work with. {@link SchemaChange} is the entry: the steps
 * of one statement, which run on a {@link SchemaSession} of the driver. {@link Refusals}
 * has the errors that the rules share.
 * <p>
 * Tests: {@code SchemaRulesTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.steps;

import org.jspecify.annotations.NullMarked;
