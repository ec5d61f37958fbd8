package io.github.dqlite4j.versions.sql;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.metadata.CatalogQuery;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.versions.internal.storage.Database;
import org.jspecify.annotations.Nullable;

/**
 * Tells the user's tables from those of the versions, for {@code SHOW TABLES} and the
 * metadata.
 *
 * @param connection the connection
 */
record Catalog(VersionedConnection connection) {

	CatalogAdditions additions(@Nullable String tablePattern) throws SQLException {
		if (tablePattern != null && tablePattern.toLowerCase(Locale.ROOT).startsWith("dolt")) {
			this.connection.apart(this.connection.versions()::present);
		}
		return new CatalogAdditions(SystemTables.VIEWS);
	}

	/**
	 * Return whether one of some names is a table or view with a column.
	 */
	boolean hasColumn(List<String> names, String column) throws SQLException {
		return !names.isEmpty()
				&& new Database(this.connection.connection()).exists("SELECT 1 FROM (VALUES "
						+ names.stream()
							.distinct()
							.map((name) -> "(" + Quoting.literal(name) + ")")
							.collect(Collectors.joining(", "))
						+ "), pragma_table_info(column1) WHERE name = ? COLLATE NOCASE", column);
	}

	/**
	 * Return whether the user has a table or view.
	 */
	boolean has(String name) throws SQLException {
		try (PreparedStatement query = this.connection.connection()
			.unwrap(CatalogConnection.class)
			.prepareCatalogQuery("SELECT 1 FROM pragma_table_list(?)", 1)) {
			query.setString(1, name);
			try (ResultSet rows = query.executeQuery()) {
				return rows.next();
			}
		}
	}

	/**
	 * Run {@code SHOW [FULL] TABLES [LIKE pattern]}.
	 */
	void show(SqlText text, Execution execution) throws SQLException {
		if (!this.connection.past().isEmpty()) {
			throw new SQLSyntaxErrorException(
					"SHOW can't list the tables of an earlier state: compare it with "
							+ "dolt_diff_summary on a connection without at=…",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		boolean full = text.has(1, "full");
		int end = full ? 3 : 2;
		if (!text.has(end - 1, "tables") || end < text.size() && !(text.has(end, "like") && end + 2 == text.size())) {
			throw new SQLSyntaxErrorException(
					"Of the statements SHOW, only SHOW [FULL] TABLES [LIKE pattern] exists: "
							+ "query sqlite_schema or pragma_table_info(table) instead of " + text.sql(),
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		String type = full ? ", iif(type = 'VIEW', type, 'BASE TABLE') AS Table_type" : "";
		String like = (end < text.size()) ? " AND name " + text.from(end).sql() + " ESCAPE '\\'" : "";
		execution.proceed(SqlParser.verbatim(CatalogQuery.OBJECTS + "SELECT name AS "
				+ Quoting.name("Tables_in_" + this.connection.database()) + type + " FROM objects WHERE type IN "
				+ "('TABLE', 'VIEW') AND NOT " + CatalogAdditions.OF_VERSIONS + like + " ORDER BY name"));
	}

}
