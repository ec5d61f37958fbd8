package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.TableShape;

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
		History history = this.present.history();
		long point = this.present.log().requirePoint(hash);
		Map<String, String> queries = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (SchemaObject object : this.present.schema().live()) {
			// if the table did not exist then, the engine reports this name as missing
			queries.put(object.name(), "SELECT * FROM " + Database.quote(object.name() + " at " + ref));
		}
		Map<String, SchemaObject> latest = history.tables(Long.MAX_VALUE);
		for (SchemaObject object : history.schema(point)) {
			if (object.isTable()) {
				Map<String, @Nullable String> columns = history.definedColumns(object.name(), point);
				SchemaObject table = latest.get(object.name());
				for (String column : history.columns(object.name(), Long.MAX_VALUE)) {
					columns.putIfAbsent(column, (table != null && table.history() == object.history()) ? column : null);
				}
				columns.remove(TableShape.ROWID);
				queries.put(object.name(), History.rows(object, columns, point));
			}
			else if (object.type().equals("view")) {
				queries.put(object.name(), viewQuery(object.sql()));
			}
		}
		return queries;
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
			States.State state = states.find(hash);
			if (state == null) {
				throw CommitLog.noState(hash);
			}
			Repository repository = state.repository();
			SchemaObject former = repository.history().tables(state.point()).get(table);
			if (former == null) {
				throw new SQLException("There was no table '" + table + "' at " + ref, "55000");
			}
			Map<String, @Nullable String> columns = repository.history().definedColumns(former.name(), state.point());
			columns.remove(TableShape.ROWID);
			String query = History.rows(former, columns, state.point());
			List<String> names = List.copyOf(columns.keySet());
			return (repository == this.present) ? query : Literals.query(names,
					repository.database().query((row) -> Row.read(row, names, 1).values(), query));
		}
	}

}
