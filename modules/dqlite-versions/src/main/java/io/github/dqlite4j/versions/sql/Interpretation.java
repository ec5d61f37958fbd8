package io.github.dqlite4j.versions.sql;

/**
 * The SQL that the engine runs instead of a statement.
 *
 * @param sql the SQL
 * @param parameters the number of the last parameter that the SQL still contains
 * @param isCall whether the statement has called a procedure, so that the SQL only
 * returns its result
 */
record Interpretation(String sql, int parameters, boolean isCall) {

}
