package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.history.BranchVersions;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes branches by {@code INSERT} and {@code DELETE} on
 * {@code dolt_branches}, as a repository does it.
 *
 * @param connection the connection
 * @param rewriter evaluates the rows
 */
record BranchRows(VersionedConnection connection, Rewriter rewriter) {

	private static final Set<String> UNSUPPORTED = Set.of("returning", "conflict");

	static boolean areWritten(SqlText text) {
		return (text.has(0, "insert", "into") || text.has(0, "delete", "from"))
				&& text.name(table(text)).equals(SystemTables.BRANCHES);
	}

	private static int table(SqlText text) {
		return text.has(2, "main", ".") ? 4 : 2;
	}

	/**
	 * Run the statement.
	 * @return the number of branches
	 */
	int write(SqlText text) throws SQLException {
		SqlText rest = text.from(table(text) + 1);
		if (rest.find(UNSUPPORTED) < rest.size()) {
			throw new SQLFeatureNotSupportedException(
					"dolt_branches supports neither RETURNING nor ON CONFLICT: query it instead",
					SqlState.NOT_SUPPORTED);
		}
		if (text.has(0, "insert")) {
			return insert(rest);
		}
		List<String> names = new ArrayList<>();
		for (List<@Nullable String> row : this.rewriter.rows("SELECT name FROM dolt_branches " + rest.sql())) {
			names.add(String.valueOf(row.get(0)));
		}
		this.connection.versions().branchList().delete(names, false);
		return names.size();
	}

	private int insert(SqlText rest) throws SQLException {
		List<String> columns = SystemTables.columns(SystemTables.BRANCHES);
		int source = 0;
		if (rest.has(0, "(")) {
			source = rest.closing(0) + 1;
			columns = rest.part(1, source - 1).split().stream().map((column) -> column.name(0)).toList();
		}
		if (!SystemTables.columns(SystemTables.BRANCHES).containsAll(columns)) {
			throw new SQLSyntaxErrorException("dolt_branches has the columns "
					+ SystemTables.columns(SystemTables.BRANCHES) + ", but not all of " + columns,
					SqlState.UNDEFINED_COLUMN);
		}
		BranchVersions versions = this.connection.versions();
		List<String> existing = versions.branches().stream().map(Branch::name).toList();
		Map<String, String> branches = new LinkedHashMap<>();
		for (List<@Nullable String> values : this.rewriter.rows("SELECT * FROM (" + rest.from(source).sql() + ")")) {
			Map<String, @Nullable String> row = row(columns, values);
			String name = row.get("name");
			if (name == null) {
				throw new SQLIntegrityConstraintViolationException("A branch needs a name, but it is NULL",
						SqlState.NOT_NULL_VIOLATION);
			}
			String start = Objects.requireNonNullElse(row.get("hash"), "");
			String hash = versions.resolve(start.isEmpty() ? "HEAD" : start).hash();
			if (existing.contains(name) || branches.put(name, hash) != null) {
				throw new SQLIntegrityConstraintViolationException(
						"The branch '" + name + "' already exists: delete it or choose another name",
						SqlState.UNIQUE_VIOLATION);
			}
		}
		versions.branchList().create(branches);
		return branches.size();
	}

	private static Map<String, @Nullable String> row(List<String> columns, List<@Nullable String> values)
			throws SQLException {
		if (values.size() != columns.size()) {
			throw new SQLSyntaxErrorException(values.size() + " values were given for the columns " + columns,
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		Map<String, @Nullable String> row = new LinkedHashMap<>();
		for (String column : columns) {
			String value = values.get(row.size());
			if (value != null && !value.isEmpty() && !column.equals("name") && !column.equals("hash")) {
				throw new SQLException(
						"The column " + column + " of dolt_branches comes from the last commit and can't "
								+ "be set to '" + value + "': set only name and hash",
						SqlState.GENERATED_ALWAYS);
			}
			row.put(column, value);
		}
		return row;
	}

}
