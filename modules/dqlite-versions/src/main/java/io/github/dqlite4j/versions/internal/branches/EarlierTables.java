package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.ColumnTypes;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MergedTable;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * The tables and views as they were at earlier commits, as queries.
 *
 * @param branches all branches
 * @param present the current branch
 */
public record EarlierTables(Branches branches, Repository present) {

	/**
	 * Return queries for all tables and views, by name. Columns that were added or
	 * renamed since are included, so that the current application can read them.
	 */
	public Map<String, String> queries(String hash, String ref) throws SQLException {
		State state = State.require(this.present, hash);
		Map<String, String> queries = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (SchemaObject object : this.present.schema().live()) {
			// if the table did not exist then, the engine reports this name as missing
			queries.put(object.name(), "SELECT * FROM " + Database.quote(object.name() + " at " + ref));
		}
		List<Map<String, MergedTable>> commits = state.changes();
		for (SchemaObject object : state.schema(commits)) {
			if (object.isTable()) {
				queries.put(object.name(), query(state, commits, object, true));
			}
			else if (object.type().equals("view")) {
				queries.put(object.name(), viewQuery(object.sql()));
			}
		}
		return queries;
	}

	/**
	 * Return a branch that has had the state of a commit.
	 */
	public String branchWith(String hash) throws SQLException {
		return this.branches.readAll((repository) -> repository.hasState(hash))
			.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.map(Map.Entry::getKey)
			.findFirst()
			.orElseThrow(() -> CommitLog.noState(hash));
	}

	/**
	 * Return the columns of a table, which may have been dropped or be on another branch.
	 */
	public List<String> columns(String table) throws SQLException {
		List<String> columns = this.present.history().lastColumns(table);
		return !columns.isEmpty() ? columns
				: this.branches.readAll((repository) -> repository.history().lastColumns(table))
					.values()
					.stream()
					.filter((others) -> !others.isEmpty())
					.findFirst()
					.orElseThrow(() -> new SQLException("There is no table '" + table + "' with versions", "55000"));
	}

	/**
	 * Return the query for a table.
	 * @param current whether to include the columns that were added or renamed since
	 */
	private String query(State state, List<Map<String, MergedTable>> commits, SchemaObject table, boolean current)
			throws SQLException {
		History history = this.present.history();
		boolean local = state.repository() == this.present;
		List<String> later = new ArrayList<>(current ? history.columns(table.name(), Long.MAX_VALUE) : List.of());
		later.remove(TableShape.ROWID);
		ColumnTypes types = new ColumnTypes(this.present.database(), table.name());
		Map<String, StoredType> then = types.of(table,
				current ? new RenamedColumns(this.present.database()).all() : List.of());
		Map<String, StoredType> typed = new LinkedHashMap<>();
		if (local && commits.stream().noneMatch((commit) -> commit.containsKey(table.name()))) {
			Map<String, @Nullable String> columns = history.definedColumns(table.name(), state.point());
			SchemaObject latest = history.tables(Long.MAX_VALUE).get(table.name());
			for (String column : later) {
				columns.putIfAbsent(column, (latest != null && latest.history() == table.history()) ? column : null);
			}
			columns.remove(TableShape.ROWID);
			Set<String> untyped = history.untypedColumns(table);
			columns.keySet().forEach((column) -> typed.put(column, then.getOrDefault(column, types.present(column))));
			return types.query(History.rows(table, columns, state.point()), typed, (column) -> {
				String stored = columns.get(column);
				String type = Objects.requireNonNull(typed.get(column)).declared();
				return stored == null || untyped.contains(stored)
						|| !types.present(stored).declared().equalsIgnoreCase(type);
			});
		}
		MergedRows.Query rows = MergedRows.of(state, table.name(), commits, local);
		Map<String, String> names = new RenamedColumns(this.present.database()).in(table.name(), rows.columns());
		StringBuilder cells = new StringBuilder("*");
		for (String column : later) {
			if (!rows.columns().contains(column)) {
				String value = names.containsKey(column) ? Database.quote(names.get(column))
						: history.defaultOf(table.name(), column);
				cells.append(", ").append(value).append(" AS ").append(Database.quote(column));
			}
		}
		Stream.concat(rows.columns().stream(), later.stream())
			.forEach((column) -> typed.put(column, then.getOrDefault(column, types.present(column))));
		return types.query("SELECT " + cells + " FROM (" + rows.sql() + ")", typed, (column) -> true);
	}

	/**
	 * Return the query of a view, which may have names for its columns.
	 */
	private static String viewQuery(String definition) {
		SqlTokens tokens = new SqlTokens(definition);
		tokens.skip("CREATE", "VIEW");
		tokens.takeQualifiedName();
		int names = tokens.start();
		tokens.skipTo(Set.of("AS"));
		String columns = definition.substring(names, tokens.start());
		tokens.next();
		return "WITH vc_view " + columns + " AS (" + definition.substring(tokens.start()) + ") SELECT * FROM vc_view";
	}

	/**
	 * Return a query for the rows of a table. If only another branch has them, the query
	 * contains the rows.
	 */
	public String rows(String table, String hash, String ref) throws SQLException {
		try (States states = new States(this.branches, this.present)) {
			State state = states.find(hash);
			if (state == null) {
				throw CommitLog.noState(hash);
			}
			List<Map<String, MergedTable>> commits = state.changes();
			SchemaObject former = History.tables(state.schema(commits)).get(table);
			if (former == null) {
				throw new SQLException("There was no table '" + table + "' at " + ref,
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			return query(state, commits, former, false);
		}
	}

}
