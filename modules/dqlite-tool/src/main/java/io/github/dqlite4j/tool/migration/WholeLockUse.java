package io.github.dqlite4j.tool.migration;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why a statement of a migration takes the whole lock. The node of a check has
 * only that lock and can't be asked, so this goes by the kind of each step.
 */
final class WholeLockUse {

	private static final String VIRTUAL_TABLES = """
			SELECT 1 FROM sqlite_schema WHERE type = 'table' AND rootpage = 0 LIMIT 1""";

	private final CatalogConnection connection;

	private boolean hasVirtualTables;

	WholeLockUse(CatalogConnection connection) {
		this.connection = connection;
	}

	/**
	 * Describe the reason for the statement that has just succeeded.
	 * @param steps what the driver has sent for it
	 * @return the description, or {@code null} if it does not take the whole lock
	 */
	@Nullable String of(SqlStatement statement, List<SqlStatement> steps) throws SQLException {
		// the driver's own steps lock in this way too, but only for their tables
		if (locksNoTable(statement)) {
			return "locks without a table";
		}
		if (statement.words().indexOf("CREATE") == 0 && !this.hasVirtualTables) {
			try (PreparedStatement query = this.connection.prepareCatalogQuery(VIRTUAL_TABLES, 0);
					ResultSet rows = query.executeQuery()) {
				this.hasVirtualTables = rows.next();
			}
		}
		if (statement.has(SqlStatement.Trait.ADVISORY_LOCK)
				|| steps.stream().anyMatch((step) -> step.has(SqlStatement.Trait.ADVISORY_LOCK))) {
			return "asks for an advisory lock";
		}
		for (SqlStatement step : steps) {
			if (step.words().indexOf("VACUUM") == 0) {
				return "writes the whole database";
			}
			if (this.hasVirtualTables && writesVirtualTable(step)) {
				return "writes to a virtual table";
			}
		}
		return null;
	}

	private static boolean locksNoTable(SqlStatement statement) {
		return statement.has(SqlStatement.Trait.LOCKS_ROWS) && !statement.has(SqlStatement.Trait.ADVISORY_LOCK)
				&& !statement.kind().writes()
				&& SqlTokens.all(statement.sql()).stream().noneMatch((token) -> token.is("FROM"));
	}

	private boolean writesVirtualTable(SqlStatement step) {
		try {
			return switch (step.kind()) {
				case INSERT, UPDATE, RETURNING ->
					ProgramLoops.writesVirtualTable(this.connection, step.sql(), step.parameterCount());
				default -> false;
			};
		}
		catch (SQLException ex) {
			// a later step has dropped what this one uses, such as the copy of a rebuild
			return false;
		}
	}

}
