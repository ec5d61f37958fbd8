package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.internal.merging.Violations;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RewrittenRows;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;

/**
 * Checks older unique indexes on {@code lower} and {@code upper} after a merge. They only
 * know the case of ASCII letters. The driver sees to the others in each INSERT, but a
 * merge writes verbatim.
 *
 * @param branches all branches
 * @param branch the name of the branch
 */
record CaseInsensitiveKeys(Branches branches, String branch) {

	private static final int UNIQUE = 2067;

	/**
	 * Reject a result in which more rows share a key than before. A whole index is only
	 * read if a changed row shares its key, or if its table is redefined.
	 */
	void require(Repository result, RewrittenRows rewritten) throws SQLException {
		List<Statement.Index> suspects = new ArrayList<>();
		for (Statement.Index index : indexes(result.database())) {
			if (rewritten.isRedefined(index.table()) || rewritten.hasRows(index.table())
					&& result.database().exists(sharingKeys(index, rewritten.isChanged(index.table())))) {
				suspects.add(index);
			}
		}
		Map<List<Object>, List<ConstraintViolation>> repeated = repeated(result.database(), suspects);
		if (!repeated.isEmpty()) {
			Map<List<Object>, List<ConstraintViolation>> before = this.branches.read(this.branch,
					(former) -> repeated(former.database(), indexes(former.database())));
			repeated.entrySet()
				.removeIf((key) -> key.getValue().size() <= before.getOrDefault(key.getKey(), List.of()).size());
		}
		List<ConstraintViolation> rows = repeated.values()
			.stream()
			.flatMap(List::stream)
			.limit(Violations.MOST)
			.toList();
		if (!rows.isEmpty()) {
			throw Violations.invalid(new SQLException(rows.get(0).description(), SqlState.UNIQUE_VIOLATION, UNIQUE),
					rows);
		}
	}

	private static List<Statement.Index> indexes(Database database) throws SQLException {
		List<Statement.Index> indexes = new ArrayList<>();
		for (String sql : database.strings(
				"SELECT sql FROM vc_live WHERE sql LIKE 'CREATE UNIQUE%' AND (sql LIKE '%lower%' OR sql LIKE '%upper%')")) {
			Statement.Index index = Statement.Index.parse(sql);
			if (index.terms().stream().anyMatch(CaseInsensitiveKeys::foldsCase)
					&& database.exists("SELECT 1 FROM pragma_function_list WHERE name = 'dqlite_lower'")) {
				indexes.add(index);
			}
		}
		return indexes;
	}

	/**
	 * Return the query for those of some rows that share their key. It looks up each
	 * spelling of a key in the index, as an INSERT does.
	 */
	private static String sharingKeys(Statement.Index index, String among) {
		List<String> cells = new ArrayList<>();
		List<String> equal = new ArrayList<>();
		for (Expression term : index.terms()) {
			String name = "vc_term" + cells.size();
			cells.add(folded(term) + " AS " + name);
			if (term instanceof Expression.Call call && foldsCase(call)) {
				equal.add(CaseFolding.spellings(call.name().toLowerCase(Locale.ROOT), term.place().text(), name));
			}
			equal.add("(" + folded(term) + ") = " + name);
		}
		return "SELECT 1 FROM (SELECT %1$s FROM %2$s AND %3$s) WHERE (SELECT count(*) FROM %2$s AND %4$s) > 1"
			.formatted(String.join(", ", cells), rows(index), among, String.join(" AND ", equal));
	}

	private static Map<List<Object>, List<ConstraintViolation>> repeated(Database database,
			List<Statement.Index> indexes) throws SQLException {
		Map<List<Object>, List<ConstraintViolation>> repeated = new LinkedHashMap<>();
		for (Statement.Index index : indexes) {
			List<String> terms = index.terms().stream().map(CaseInsensitiveKeys::folded).toList();
			List<String> columns = database.strings("SELECT name FROM pragma_table_info(?) ORDER BY cid",
					index.table());
			database.forEach((row) -> repeated
				.computeIfAbsent(List.of(index.name(), RowChanges.values(terms, Row.read(row, terms, 1))),
						(key) -> new ArrayList<>())
				.add(new ConstraintViolation(index.table(), "unique index", Row.read(row, columns, terms.size() + 1),
						"UNIQUE constraint failed: index '" + index.name() + "'")),
					"SELECT %1$s, %2$s FROM %3$s AND (%1$s) IN (SELECT %1$s FROM %3$s GROUP BY %1$s HAVING count(*) > 1)"
						.formatted(String.join(", ", terms), Database.quote(columns), rows(index)));
		}
		return repeated;
	}

	private static String rows(Statement.Index index) {
		return Database.quote(index.table()) + " WHERE ("
				+ ((index.where() != null) ? index.where().place().text() : "1") + ")";
	}

	private static String folded(Expression term) {
		return (foldsCase(term) ? "dqlite_" : "") + term.place().text();
	}

	private static boolean foldsCase(Expression term) {
		return term instanceof Expression.Call call && Set.of("LOWER", "UPPER").contains(call.name());
	}

}
