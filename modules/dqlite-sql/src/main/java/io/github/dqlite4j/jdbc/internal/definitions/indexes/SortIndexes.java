package io.github.dqlite4j.jdbc.internal.definitions.indexes;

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
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Digests;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the indexes on {@link SortKeys} in step with the other indexes and the keys of a
 * table. Those stay as they are written, for foreign keys, upserts and other programs. A
 * missing or outdated index on a sort key costs time, but changes no answer.
 * <p>
 * There is one exception. A wide decimal without a scale stores 1.0 and 1.00 as they are
 * given, so the sort index of its unique key is unique too.
 * <p>
 * For an enum, {@code CREATE INDEX ON e (m)} is followed by
 * {@code CREATE INDEX dqlite_sort_… ON "e" (CASE `m` WHEN 'sad' THEN 0 WHEN 'ok' THEN 1 END)}.
 */
public final class SortIndexes {

	private static final int NAME_DIGITS = 16;

	private SortIndexes() {
	}

	public static boolean isSortIndex(SchemaObject object) {
		return object.is("index") && object.name().startsWith(SortKeys.PREFIX);
	}

	/**
	 * Create and drop what is due. A name follows from the definition, so branches agree
	 * on it.
	 */
	public static void align(StoredSchema catalog, ObjectName name) throws SQLException {
		align(catalog, catalog.find(name));
	}

	static void align(StoredSchema catalog, @Nullable StoredTable table) throws SQLException {
		if (table == null || table.hidden() || !table.object().isPlainTable()) {
			return;
		}
		Map<String, SortIndex> missing = new LinkedHashMap<>();
		for (SortIndex index : needed(table.definition(), table.indexes())) {
			missing.merge(index.name(table), index, (one, other) -> one.unique() ? one : other);
		}
		List<SchemaObject> outdated = new ArrayList<>();
		for (SchemaObject index : table.indexes()) {
			SortIndex wanted = missing.get(index.name());
			if (wanted != null && wanted.unique() == index.isUniqueIndex()) {
				missing.remove(index.name());
			}
			else if (isSortIndex(index)) {
				outdated.add(index);
			}
		}
		// another program may have renamed a table that had this name
		outdated.removeIf((index) -> missing.containsKey(index.name()));
		catalog.session()
			.executeStored(missing.keySet()
				.stream()
				.map((index) -> "DROP INDEX IF EXISTS " + table.schema() + "." + index)
				.toList());
		List<SchemaObject> created = new ArrayList<>();
		missing.forEach((index, wanted) -> created.add(new SchemaObject(table.schema(), "index", index, table.name(),
				(wanted.unique() ? "CREATE UNIQUE INDEX " : "CREATE INDEX ") + index + wanted.target(table))));
		new IndexEdits(catalog.session()).replace(outdated, created);
	}

	/**
	 * Run a REINDEX, which also adds what earlier releases or other programs have left
	 * out.
	 */
	public static void reindex(String sql, SchemaSession session) throws SQLException {
		session.executeWithoutRules(sql);
		List<SqlToken> words = SqlTokens.all(sql);
		StoredSchema catalog = new StoredSchema(session);
		for (SchemaObject table : catalog.all("table")) {
			if ((words.size() == 1) ? !table.name().matches("(vc|sqlite|dqlite)_.*")
					: table.name().equalsIgnoreCase(words.get(words.size() - 1).name())) {
				align(catalog, new ObjectName(table.schema(), table.name()));
			}
		}
	}

	public static boolean areNeededByKeys(TableDefinition table) {
		return !needed(table, List.of()).isEmpty();
	}

	/**
	 * Return how SQLite reports the key for which a unique sort index stands, such as
	 * {@code t.a, t.b}.
	 */
	public static Optional<String> keyOf(StoredTable table, String name) {
		return needed(table.definition(), table.indexes()).stream()
			.filter((index) -> index.unique() && index.name(table).equals(name))
			.map(SortIndex::key)
			.findFirst();
	}

	private static List<SortIndex> needed(TableDefinition table, List<SchemaObject> indexes) {
		Map<String, String> keys = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		table.columns()
			.forEach((column) -> Optional.ofNullable(SortKeys.of(column))
				.ifPresent((key) -> keys.put(column.name(), key)));
		List<SortIndex> needed = new ArrayList<>();
		if (keys.isEmpty()) {
			return needed;
		}
		for (Constraint key : table.keys()) {
			List<String> columns = key.columns();
			// an index has no clause such as ON CONFLICT REPLACE
			boolean unique = hasFreeScale(table, columns)
					&& SqlTokens.all(key.place().text()).stream().noneMatch((word) -> word.is("CONFLICT"));
			add(needed, unique
					? columns.stream().map((column) -> table.name() + "." + column).collect(Collectors.joining(", "))
					: "",
					bodies(columns.stream().map(Quoting::identifier).toList(),
							columns.stream()
								.map((column) -> keys.getOrDefault(column, Quoting.identifier(column)))
								.toList(),
							""));
		}
		for (SchemaObject stored : indexes) {
			if (!isSortIndex(stored)) {
				Statement.Index index = StoredIndex.of(stored).tree();
				boolean unique = index.unique() && hasFreeScale(table, StoredIndex.of(stored).columns());
				add(needed, unique ? "index " + Quoting.literal(stored.name()) : "",
						bodies(index.list().stream().map((term) -> term.place().text()).toList(), index.list()
							.stream()
							.map((term) -> keys.containsKey(term.name())
									? keys.get(term.name()) + Query.direction(term.expression()) : term.place().text())
							.toList(), (index.where() != null) ? " WHERE " + index.where().place().text() : ""));
			}
		}
		return needed;
	}

	private static boolean hasFreeScale(TableDefinition table, List<String> columns) {
		return table.columns()
			.stream()
			.filter((column) -> ObjectName.isAmong(column.name(), columns))
			.map((column) -> SqlType.declared(column.declaredType()))
			.anyMatch((type) -> type.isWide() && type.scale() < 0);
	}

	/**
	 * Only the first body has the sort keys of all terms.
	 */
	private static void add(List<SortIndex> needed, String key, List<String> bodies) {
		for (int i = 0; i < bodies.size(); i++) {
			needed.add(new SortIndex(bodies.get(i), (i == 0) ? key : ""));
		}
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

	/**
	 * An index on sort keys.
	 *
	 * @param body its terms and its condition
	 * @param key the result of {@link #keyOf}; empty unless it is unique
	 */
	private record SortIndex(String body, String key) {

		boolean unique() {
			return !this.key.isEmpty();
		}

		String target(StoredTable table) {
			return " ON " + Quoting.name(table.name()) + " " + this.body;
		}

		String name(StoredTable table) {
			return SortKeys.PREFIX + Digests.md5(target(table)).substring(0, NAME_DIGITS);
		}

	}

}
