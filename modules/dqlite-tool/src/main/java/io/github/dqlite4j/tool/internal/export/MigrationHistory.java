package io.github.dqlite4j.tool.internal.export;

import java.util.Arrays;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import org.jspecify.annotations.Nullable;

/**
 * The tables of migration tools. They are known by their columns, because their names can
 * be configured.
 */
enum MigrationHistory {

	FLYWAY("Flyway", "SELECT version FROM %s WHERE success AND version IS NOT NULL", "installed_rank", "installed_by",
			"version", "success"),

	LIQUIBASE("Liquibase", "SELECT id || ' by ' || author FROM %s", "id", "author", "md5sum", "orderexecuted"),

	LIQUIBASE_LOCK("Liquibase", null, "locked", "lockgranted", "lockedby");

	final String tool;

	/** Selects the applied migrations, in SQLite and in PostgreSQL. */
	final @Nullable String query;

	private final List<String> columns;

	MigrationHistory(String tool, @Nullable String query, String... columns) {
		this.tool = tool;
		this.query = query;
		this.columns = List.of(columns);
	}

	static @Nullable MigrationHistory of(Table table) {
		return Arrays.stream(values())
			.filter((history) -> history.columns.stream().allMatch((column) -> table.column(column) != null))
			.findFirst()
			.orElse(null);
	}

}
