package io.github.dqlite4j.versions;

/**
 * A table or view that differs between two states.
 *
 * @param table its name
 * @param type {@code added}, {@code modified} or {@code dropped}
 * @param dataChange whether rows differ
 * @param schemaChange whether its definition, an index or a trigger differs
 */
public record TableDiff(String table, String type, boolean dataChange, boolean schemaChange) {

}
