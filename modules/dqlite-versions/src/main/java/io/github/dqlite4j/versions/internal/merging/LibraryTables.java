package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.Staging;

/**
 * Tells the tables of Flyway and Liquibase from those of the application, by their
 * columns.
 */
final class LibraryTables {

	private final Repository repository;

	private final Map<String, List<String>> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	LibraryTables(Repository repository) {
		this.repository = repository;
	}

	/**
	 * Return the application's tables that have uncommitted changes.
	 */
	List<String> uncommittedOthers() throws SQLException {
		List<String> tables = new ArrayList<>();
		for (String table : this.repository.tables(Staging.ALL)) {
			if (!contains(table)) {
				tables.add(table);
			}
		}
		return tables;
	}

	boolean contains(String table) throws SQLException {
		return fits(columns(table));
	}

	/**
	 * Return whether some columns are those of a history, or of the lock of Liquibase.
	 */
	static boolean fits(Collection<String> columns) {
		return Migration.fits(columns) || columns.stream().anyMatch("lockgranted"::equalsIgnoreCase);
	}

	boolean isHistory(String table) throws SQLException {
		return Migration.fits(columns(table));
	}

	/**
	 * Return the last migration in a history, or an empty one.
	 */
	Migration last(String history) throws SQLException {
		List<String> names = columns(history);
		return this.repository.database()
			.query((row) -> new Migration(Row.read(row, names, 1)),
					"SELECT " + Database.quote(names) + " FROM " + Database.quote(history))
			.stream()
			.filter((row) -> row.rank() > 0)
			.max(Comparator.comparing(Migration::rank))
			.orElse(new Migration(Map.of()));
	}

	private List<String> columns(String table) throws SQLException {
		List<String> names = table.isEmpty() ? List.of() : this.columns.get(table);
		if (names == null) {
			names = this.repository.database().columns(table);
			this.columns.put(table, names);
		}
		return names;
	}

}
