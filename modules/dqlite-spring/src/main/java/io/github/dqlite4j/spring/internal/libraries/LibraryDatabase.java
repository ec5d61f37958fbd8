package io.github.dqlite4j.spring.internal.libraries;

import java.sql.ResultSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteConnection;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * Tells what a library is connected to, and what it finds there. A library may have a
 * data source of its own, so the settings of the application say nothing of that.
 */
public final class LibraryDatabase {

	private LibraryDatabase() {
	}

	/**
	 * Return the options of a library's connections.
	 * @return the options, or {@code null} if the database is not dqlite
	 */
	public static @Nullable ConnectionOptions optionsOf(JdbcOperations jdbc) {
		ConnectionCallback<Optional<ConnectionOptions>> options = (
				connection) -> connection.isWrapperFor(DqliteConnection.class)
						? Optional.of(connection.unwrap(DqliteConnection.class).options()) : Optional.empty();
		return jdbc.execute(options).orElse(null);
	}

	/**
	 * Return the columns of a table by their names in lower case, or none if there is no
	 * such table.
	 * @param table the name as a library writes it into its SQL, perhaps with a schema
	 */
	static Map<String, Column> columnsOf(JdbcOperations jdbc, String table) {
		String plain = table.replace("\"", "");
		int dot = plain.lastIndexOf('.');
		String name = plain.substring(dot + 1);
		ConnectionCallback<Map<String, Column>> read = (connection) -> {
			String schema = (dot < 0) ? connection.getSchema() : plain.substring(0, dot);
			Map<String, Column> columns = new HashMap<>();
			try (ResultSet rows = connection.getMetaData().getColumns(null, schema, name, null)) {
				while (rows.next()) {
					// in a pattern, an underscore stands for any character
					if (name.equalsIgnoreCase(rows.getString("TABLE_NAME"))) {
						columns.put(rows.getString("COLUMN_NAME").toLowerCase(Locale.ROOT),
								new Column(rows.getString("TYPE_NAME"), rows.getInt("COLUMN_SIZE")));
					}
				}
			}
			return columns;
		};
		return jdbc.execute(read);
	}

	record Column(String type, int size) {

		/**
		 * Return whether the column has a type such as {@code INTEGER} or
		 * {@code VARCHAR(100)}.
		 */
		boolean isDeclared(String declaration) {
			return declaration.equalsIgnoreCase(this.type)
					|| declaration.equalsIgnoreCase(this.type + "(" + this.size + ")");
		}

	}

}
