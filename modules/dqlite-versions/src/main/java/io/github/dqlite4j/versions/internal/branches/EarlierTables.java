package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MergedTable;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.StoredFormat;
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
		for (SchemaObject object : schema(state, commits)) {
			if (object.isTable()) {
				queries.put(object.name(), query(state, commits, object, true));
			}
			else if (object.type().equals("view")) {
				queries.put(object.name(), viewQuery(object.sql()));
			}
		}
		return queries;
	}

	private static Set<SchemaObject> schema(State state, List<Map<String, MergedTable>> commits) throws SQLException {
		Set<SchemaObject> schema = state.repository().history().schema(state.point());
		for (Map<String, MergedTable> commit : commits) {
			schema = State.schemaAfter(schema, commit);
		}
		return schema;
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
		if (local && commits.stream().noneMatch((commit) -> commit.containsKey(table.name()))) {
			Map<String, @Nullable String> columns = history.definedColumns(table.name(), state.point());
			SchemaObject latest = history.tables(Long.MAX_VALUE).get(table.name());
			for (String column : later) {
				columns.putIfAbsent(column, (latest != null && latest.history() == table.history()) ? column : null);
			}
			columns.remove(TableShape.ROWID);
			Set<String> untyped = history.untypedColumns(table);
			return typed(History.rows(table, columns, state.point()), table, columns.keySet(),
					(column) -> untyped.contains(columns.get(column)));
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
		return "SELECT " + cells + " FROM (" + typed(rows.sql(), table, rows.columns(), (column) -> true) + ")";
	}

	/**
	 * Give columns of a query the types that they had in a table, so that they are
	 * compared and read as they were then. A {@code CAST} could change their values. A
	 * subquery has the first value of a union, and the type of its last part.
	 */
	private String typed(String query, SchemaObject table, Collection<String> columns, Predicate<String> lacksType)
			throws SQLException {
		if (columns.stream().noneMatch(lacksType) || StoredFormat.of(this.present.database()) < StoredFormat.CURRENT) {
			return query;
		}
		Map<String, String> types = new HashMap<>();
		TableDefinition.parse(table.sql())
			.columns()
			.forEach((column) -> types.put(column.name(), column.declaredType()));
		Map<String, String> now = TableShape.of(this.present.database(), table.name()).types();
		List<String> cells = new ArrayList<>();
		for (String column : columns) {
			String name = Database.quote(column);
			String type = types.getOrDefault(column, "");
			String model = type.equalsIgnoreCase(now.get(column))
					? "m." + name + " FROM main." + Database.quote(table.name()) + " m"
					: "m." + Database.quote(TableShape.affinity(type)) + " FROM main.vc_type m";
			cells.add((lacksType.test(column) && !type.isEmpty())
					? "(SELECT vc_row." + name + " UNION ALL SELECT " + model + ") AS " + name : name);
		}
		return "SELECT " + String.join(", ", cells) + " FROM (" + query + ") vc_row";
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
			SchemaObject former = History.tables(schema(state, commits)).get(table);
			if (former == null) {
				throw new SQLException("There was no table '" + table + "' at " + ref, "55000");
			}
			return query(state, commits, former, false);
		}
	}

}
