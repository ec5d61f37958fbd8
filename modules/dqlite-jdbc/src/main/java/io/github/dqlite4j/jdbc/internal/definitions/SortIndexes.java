package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Digests;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Keeps the indexes on {@link SortKeys} in step with the other indexes and the keys of a
 * table. Those stay as they are written, for foreign keys, upserts and other programs. A
 * missing or outdated index on a sort key costs time, but changes no answer.
 * <p>
 * For an enum, {@code CREATE INDEX ON e (m)} is followed by
 * {@code CREATE INDEX dqlite_sort_… ON "e" (CASE `m` WHEN 'sad' THEN 0 WHEN 'ok' THEN 1 END)}.
 */
final class SortIndexes {

	private static final int NAME_DIGITS = 16;

	private SortIndexes() {
	}

	static boolean isSortIndex(SchemaObject object) {
		return object.is("index") && object.name().startsWith(SortKeys.PREFIX);
	}

	/**
	 * Create and drop what is due. A name follows from the definition, so branches agree
	 * on it.
	 */
	static void align(Catalog catalog, Name name) throws SQLException {
		StoredTable table = catalog.find(name);
		if (table == null || table.hidden() || !table.object().isPlainTable()) {
			return;
		}
		Map<String, String> missing = new LinkedHashMap<>();
		for (String body : bodies(table.definition(), table.indexes())) {
			String target = " ON " + Quoting.name(table.name()) + " " + body;
			missing.put(SortKeys.PREFIX + Digests.md5(target).substring(0, NAME_DIGITS), target);
		}
		List<String> steps = new ArrayList<>();
		for (SchemaObject index : table.indexes()) {
			if (isSortIndex(index) && missing.remove(index.name()) == null) {
				steps.add(index.drop());
			}
		}
		// another program may have renamed a table that had this name
		missing.forEach((index, target) -> steps
			.addAll(List.of("DROP INDEX IF EXISTS " + table.schema() + "." + index, "CREATE INDEX " + index + target)));
		if (!steps.isEmpty()) {
			catalog.session().executeStored(steps);
		}
	}

	/**
	 * Run a REINDEX, which also adds what earlier releases or other programs have left
	 * out.
	 */
	static void reindex(String sql, SchemaSession session) throws SQLException {
		session.executeWithoutRules(sql);
		List<SqlToken> words = SqlTokens.all(sql);
		Catalog catalog = new Catalog(session);
		for (SchemaObject table : catalog.all("table")) {
			if ((words.size() == 1) ? !table.name().matches("(vc|sqlite|dqlite)_.*")
					: table.name().equalsIgnoreCase(words.get(words.size() - 1).name())) {
				align(catalog, new Name(table.schema(), table.name()));
			}
		}
	}

	static boolean areNeededByKeys(TableDefinition table) {
		return !bodies(table, List.of()).isEmpty();
	}

	private static List<String> bodies(TableDefinition table, List<SchemaObject> indexes) {
		Map<String, String> keys = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		table.columns()
			.forEach((column) -> Optional.ofNullable(SortKeys.of(column))
				.ifPresent((key) -> keys.put(column.name(), key)));
		List<String> bodies = new ArrayList<>();
		if (keys.isEmpty()) {
			return bodies;
		}
		table.keys()
			.forEach((key) -> bodies.addAll(bodies(key.columns().stream().map(Quoting::identifier).toList(),
					key.columns()
						.stream()
						.map((column) -> keys.getOrDefault(column, Quoting.identifier(column)))
						.toList(),
					"")));
		for (SchemaObject stored : indexes) {
			if (!isSortIndex(stored)) {
				Statement.Index index = StoredIndex.of(stored).tree();
				bodies.addAll(bodies(index.list().stream().map((term) -> term.place().text()).toList(),
						index.list()
							.stream()
							.map((term) -> keys.containsKey(term.name())
									? keys.get(term.name()) + Query.direction(term.expression()) : term.place().text())
							.toList(),
						(index.where() != null) ? " WHERE " + index.where().place().text() : ""));
			}
		}
		return bodies;
	}

	/**
	 * Return an index for each term that has a key. The terms before it stay, because a
	 * query compares them with {@code =}.
	 */
	private static List<String> bodies(List<String> terms, List<String> sorted, String condition) {
		return IntStream.range(0, terms.size())
			.filter((i) -> !terms.get(i).equals(sorted.get(i)))
			.mapToObj((i) -> Stream.concat(terms.stream().limit(i), sorted.stream().skip(i))
				.collect(Collectors.joining(", ", "(", ")" + condition)))
			.toList();
	}

}
