package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Tells the columns that a statement of another database leaves to the table.
 */
public interface TableKeys {

	/**
	 * For a statement that is only read to find its mistake.
	 */
	TableKeys ANY = new TableKeys() {

		@Override
		public List<String> columns(Query.Source table) {
			return List.of("any");
		}

		@Override
		public List<String> key(Query.Source table, @Nullable String name) {
			return columns(table);
		}

	};

	/**
	 * Return the columns that an INSERT without a list of them fills.
	 */
	List<String> columns(Query.Source table) throws SQLException;

	/**
	 * Return the columns of a unique key.
	 * @param name the name of its constraint, or {@code null} for the primary key
	 * @throws SQLException if the table has no such key
	 */
	List<String> key(Query.Source table, @Nullable String name) throws SQLException;

}
