/**
 * Lets a statement that the engine lacks become several steps, which can read the schema.
 * Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.schema;

import org.jspecify.annotations.NullMarked;
