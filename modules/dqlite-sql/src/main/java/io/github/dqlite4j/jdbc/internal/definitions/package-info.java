/**
 * Turns the tree of a statement about the schema into steps, with the meaning that it has
 * in PostgreSQL, MySQL or H2. Not for applications.
 * <p>
 * {@link SchemaRules} is the entry. It chooses a {@code SchemaChange} without reading the
 * schema. That then runs on a {@code SchemaSession} with the write lock: it reads the
 * {@code model}, and sends SQLite's statements.
 * <p>
 * The rules are in layers, one package each, which {@code docs/project/architecture.md}
 * lists. A layer only uses those below it.
 * <p>
 * Most tests are in the module {@code dqlite-integration-tests}:
 * {@code DefinitionScriptTests} and {@code AlterTableTests} run the cases in
 * {@code definitions} and {@code alter} of {@code src/test/resources}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions;

import org.jspecify.annotations.NullMarked;
