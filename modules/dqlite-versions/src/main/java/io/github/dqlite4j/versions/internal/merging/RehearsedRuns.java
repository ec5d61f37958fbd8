package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import org.jspecify.annotations.Nullable;

/**
 * What the scripts that both sides have run give after the earlier edits of both, and the
 * merge base that leads to it.
 * <p>
 * Suppose that a script has left a total at 5 on one side and at 7 on the other, and
 * gives 7 after all edits. With 5 in the base, only the side with 7 has changed it. If it
 * gives 12, no base helps.
 */
final class RehearsedRuns {

	private final Map<String, TableContent> results = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, TableContent> bases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Rehearse the scripts, if each side has them in one commit. A table only counts if
	 * each side's own run can be repeated for it. Otherwise it has random values, or its
	 * commit has other changes too.
	 */
	RehearsedRuns(Rehearsal rehearsal, MigrationRule.Timeline timeline, MigrationRun one, MigrationRun other,
			Set<String> tables) throws SQLException {
		List<String> statements = MigratingSide.statements(one.records, one.side.records());
		String start = timeline.parent(one.commit);
		String otherStart = timeline.parent(other.commit);
		if (statements.isEmpty() || start == null || otherStart == null
				|| !statements.equals(MigratingSide.statements(other.records, other.side.records()))) {
			return;
		}
		Database.SqlFunction<Database, Map<String, TableContent>> read = (state) -> read(state, tables);
		Map<String, TableContent> merged = rehearsal.run(start, otherStart, statements, read);
		Map<String, TableContent> first = (merged != null) ? rehearsal.run(start, null, statements, read) : null;
		Map<String, TableContent> second = (first != null) ? rehearsal.run(otherStart, null, statements, read) : null;
		if (merged == null || first == null || second == null) {
			return;
		}
		for (Map.Entry<String, TableContent> result : merged.entrySet()) {
			String table = result.getKey();
			TableContent left = timeline.tables(one.commit).read(table);
			TableContent right = timeline.tables(other.commit).read(table);
			TableContent base = (left != null && right != null && left.sql().equals(right.sql())
					&& hasRowsOf(left, first.get(table)) && hasRowsOf(right, second.get(table))
					&& left.columns().equals(result.getValue().columns())) ? base(table, left, right, result.getValue())
							: null;
			if (base != null) {
				this.bases.put(table, base);
				this.results.put(table, result.getValue());
			}
		}
	}

	/**
	 * Return the merge base of each table that has one.
	 */
	Map<String, TableContent> bases() {
		return this.bases;
	}

	/**
	 * Return the rows of these tables after the scripts.
	 */
	Map<String, TableContent> results() {
		return this.results;
	}

	private static Map<String, TableContent> read(Database state, Set<String> tables) throws SQLException {
		Map<String, TableContent> contents = new HashMap<>();
		for (String table : tables) {
			List<String> columns = state.columns(table);
			if (!columns.isEmpty()) {
				List<List<@Nullable Object>> rows = state.scratch().list();
				state.forEach((row) -> rows.add(TableContent.values(columns, Row.read(row, columns, 1))),
						"SELECT " + Database.quote(columns) + " FROM " + Database.quote(table));
				contents.put(table, new TableContent("", columns, rows));
			}
		}
		return contents;
	}

	private static boolean hasRowsOf(TableContent committed, @Nullable TableContent repeated) {
		return repeated != null
				&& committed.isLike(new TableContent(committed.sql(), repeated.columns(), repeated.rows()));
	}

	private static @Nullable TableContent base(String table, TableContent left, TableContent right, TableContent result)
			throws SQLException {
		TableContent.requireHeap(table, left, right, result);
		List<String> key = TableDefinition.parse(left.sql()).primaryColumns();
		Map<List<@Nullable Object>, List<@Nullable Object>> lefts = numbered(left, key);
		Map<List<@Nullable Object>, List<@Nullable Object>> rights = numbered(right, key);
		Map<List<@Nullable Object>, List<@Nullable Object>> wanted = numbered(result, key);
		Set<List<@Nullable Object>> ids = new LinkedHashSet<>(lefts.keySet());
		ids.addAll(rights.keySet());
		ids.addAll(wanted.keySet());
		List<List<@Nullable Object>> rows = new ArrayList<>();
		for (List<@Nullable Object> id : ids) {
			List<@Nullable Object> one = lefts.get(id);
			List<@Nullable Object> other = rights.get(id);
			List<@Nullable Object> row = wanted.get(id);
			List<@Nullable Object> base;
			if (one != null && other != null && row != null) {
				base = new ArrayList<>();
				for (int i = 0; i < row.size(); i++) {
					boolean isLeft = Objects.deepEquals(row.get(i), one.get(i));
					if (!isLeft && !Objects.deepEquals(row.get(i), other.get(i))) {
						return null;
					}
					base.add((isLeft ? other : one).get(i));
				}
			}
			else if (areEqual(row, one) || areEqual(row, other)) {
				base = areEqual(row, one) ? other : one;
			}
			else {
				return null;
			}
			if (base != null) {
				rows.add(base);
			}
		}
		return new TableContent(left.sql(), left.columns(), rows);
	}

	private static boolean areEqual(@Nullable List<@Nullable Object> one, @Nullable List<@Nullable Object> other) {
		return (one == null || other == null) ? one == null && other == null
				: TableContent.comparable(one).equals(TableContent.comparable(other));
	}

	/**
	 * Return the rows by their keys. Without a key, equal rows are told apart by numbers.
	 */
	private static Map<List<@Nullable Object>, List<@Nullable Object>> numbered(TableContent content,
			List<String> key) {
		Map<List<@Nullable Object>, Integer> copies = new HashMap<>();
		Map<List<@Nullable Object>, List<@Nullable Object>> rows = new LinkedHashMap<>();
		for (List<@Nullable Object> row : content.rows()) {
			List<@Nullable Object> id = key.isEmpty() ? TableContent.comparable(row)
					: RowChanges.values(key, TracedRow.cells(content.named(row)));
			rows.put(Matches.numbered(id, copies), row);
		}
		return rows;
	}

}
