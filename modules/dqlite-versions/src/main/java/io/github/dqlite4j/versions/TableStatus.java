package io.github.dqlite4j.versions;

/**
 * A table that has changed since the last commit.
 *
 * @param table the name of the table
 * @param staged whether the table is staged for the next commit
 * @param status {@code new table}, {@code modified} or {@code deleted}; or
 * {@code conflict} in an entry of its own for a table with open conflicts
 */
public record TableStatus(String table, boolean staged, String status) {

}
