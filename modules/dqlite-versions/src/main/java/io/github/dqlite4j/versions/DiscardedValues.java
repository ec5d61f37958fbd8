package io.github.dqlite4j.versions;

/**
 * The values that one side of a merge has written to a column that the other has dropped.
 * They remain in the history of the side that has written them.
 *
 * @param table the table
 * @param column the column
 * @param count the number of values, without NULLs
 */
public record DiscardedValues(String table, String column, long count) {

}
