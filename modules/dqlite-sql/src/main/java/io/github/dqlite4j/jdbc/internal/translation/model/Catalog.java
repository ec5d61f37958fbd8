package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TableSize;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tables and views of a database.
 */
@FunctionalInterface
public interface Catalog {

	/**
	 * The catalog without tables.
	 */
	Catalog NONE = (schema, name) -> null;

	/**
	 * Find a table or view.
	 * @param schema {@code main}, {@code temp}, or {@code null} for either
	 * @param name its name, in any case
	 * @return the table, or {@code null} if there is none
	 * @throws SQLException if the schema can't be read
	 */
	@Nullable Table table(@Nullable String schema, String name) throws SQLException;

	/**
	 * Return the labels of an enum.
	 * @param type its name, in any case
	 * @return the labels in their order; none if there is no such enum
	 * @throws SQLException if the schema can't be read
	 */
	default List<String> labels(String type) throws SQLException {
		return List.of();
	}

	/**
	 * Return whether texts that name no collation have the alphabetical order.
	 * @throws SQLException if the schema can't be read
	 */
	default boolean sortsAlphabetically() throws SQLException {
		return false;
	}

	/**
	 * Return the statistics of a table, or {@code null} if it has none.
	 * @throws SQLException if they can't be read
	 */
	default @Nullable TableSize size(Table table) throws SQLException {
		return null;
	}

	/**
	 * Return what has run before the statement, if it is a part of a WITH that writes.
	 */
	default @Nullable EarlierCtes earlierParts() {
		return null;
	}

}
