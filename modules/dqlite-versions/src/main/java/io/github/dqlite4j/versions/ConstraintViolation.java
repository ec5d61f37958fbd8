package io.github.dqlite4j.versions;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A row that would violate a constraint after a merge, although it is valid on its own
 * branch. Of rows with the same unique key, each is a violation.
 *
 * @param table the table
 * @param type {@code unique index}, {@code foreign key}, {@code not null},
 * {@code check constraint}, {@code trigger} for a change at which one raises an error,
 * {@code migration} for a change that a script has missed, or {@code conversion} for a
 * row that a migration of the other side can't be applied to
 * @param row the values by column
 * @param description which constraint it is
 */
public record ConstraintViolation(String table, String type, Map<String, @Nullable Object> row, String description) {

}
