package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Finds the foreign key that a write has violated, of which SQLite says nothing.
 * <p>
 * Often the write can reach only one. Otherwise it is tried once more, with all keys
 * deferred and with temporary triggers that note each value that loses or lacks its
 * parent. The key with a value that still lacks it afterwards is the answer. Unlike
 * {@code PRAGMA foreign_key_check}, this reads no whole table under the write lock, and
 * is not misled by rows that had no parent before.
 */
public final class ViolatedForeignKeys {

	private static final String NOTES = "dqlite4j_orphan";

	private final SchemaSession session;

	private final StoredSchema catalog;

	private final Map<String, Suspect> suspects = new LinkedHashMap<>();

	/**
	 * Create a search without suspects.
	 */
	public ViolatedForeignKeys(SchemaSession session) {
		this.session = session;
		this.catalog = new StoredSchema(session);
	}

	/**
	 * Suspect the keys of a table that the write may have changed.
	 * @param schema {@code main}, {@code temp}, or empty for either
	 * @param changes what it may have done to the rows
	 */
	public void suspect(String schema, String name, Set<Change> changes) throws SQLException {
		StoredTable table = this.catalog.find(new ObjectName(schema, name));
		if (table == null || !table.object().isPlainTable()) {
			return;
		}
		if (changes.contains(Change.REMOVES)) {
			for (ForeignKey key : this.catalog.referencesTo(table)) {
				add(new Suspect(key, Change.REMOVES));
			}
		}
		if (changes.contains(Change.ADDS)) {
			new TableDraft(table.object()).references().forEach((key) -> add(new Suspect(key, Change.ADDS)));
		}
	}

	private void add(Suspect suspect) {
		// in a transaction, a deferred key only fails at the commit
		if (!suspect.key.deferred() || this.session.isAlone() || suspect.restricts()) {
			this.suspects.putIfAbsent(suspect.key.child().qualified() + suspect.change + suspect.position(), suspect);
		}
	}

	/**
	 * Describe the violation of a suspected key, if there is any.
	 */
	public @Nullable String describe(Trial trial) throws SQLException {
		List<Suspect> all = this.suspects.values()
			.stream()
			.sorted(Comparator.comparing((suspect) -> suspect.key.deferred()))
			.toList();
		if (all.size() < 2 || ForeignKeyChecks.of(this.session).deferred()) {
			return describe(all);
		}
		int width = all.stream().mapToInt((suspect) -> suspect.key.columns().size()).max().orElse(1);
		List<String> before = new ArrayList<>(List.of("PRAGMA defer_foreign_keys = ON",
				"CREATE TEMP TABLE " + NOTES + " (suspect, " + ObjectName.list(noted(width)) + ")"));
		StringBuilder orphaned = new StringBuilder("CASE suspect");
		for (int i = 0; i < all.size(); i++) {
			Suspect suspect = all.get(i);
			TableDraft parent = parent(suspect.key);
			before.addAll(suspect.triggers(i, parent));
			orphaned.append(" WHEN " + i + " THEN " + suspect.isOrphan(parent));
		}
		List<String> found = trial.run(before,
				"SELECT suspect FROM " + NOTES + " o WHERE " + orphaned + " END ORDER BY suspect LIMIT 1",
				"PRAGMA defer_foreign_keys = OFF");
		return describe(found.isEmpty() ? all : List.of(all.get(Integer.parseInt(found.get(0)))));
	}

	/**
	 * Describe the violation for which a commit has failed. Its transaction must still be
	 * open.
	 */
	public @Nullable String describeDeferred() throws SQLException {
		boolean all = ForeignKeyChecks.of(this.session).deferred();
		List<ForeignKey> keys = this.catalog
			.objects("type = 'table' AND sql LIKE ?", all ? "%REFERENCES%" : "%DEFERRED%")
			.stream()
			.filter(SchemaObject::isPlainTable)
			.flatMap((table) -> new TableDraft(table).references().stream())
			.filter((key) -> all || key.deferred())
			.toList();
		List<Suspect> violated = new ArrayList<>();
		for (ForeignKey key : keys) {
			if (keys.size() == 1
					|| !this.session.rows("SELECT 1" + key.rows(parent(key), false) + " LIMIT 1").isEmpty()) {
				violated.add(new Suspect(key, Change.ADDS));
			}
		}
		return (violated.size() != 1) ? describe(violated) : "a row of table "
				+ ViolatedConstraints.quoted(violated.get(0).key.child().name()) + violates(violated.get(0));
	}

	private @Nullable String describe(List<Suspect> found) throws SQLException {
		if (found.size() != 1) {
			List<String> names = new ArrayList<>();
			for (Suspect suspect : found) {
				names.add(name(suspect));
			}
			return ViolatedConstraints.oneOf(names.stream().distinct().toList());
		}
		Suspect only = found.get(0);
		String child = " on table " + ViolatedConstraints.quoted(only.key.child().name());
		return (only.change == Change.ADDS) ? "insert or update" + child + violates(only)
				: "update or delete on table " + ViolatedConstraints.quoted(only.key.parent()) + violates(only) + child;
	}

	private String violates(Suspect suspect) throws SQLException {
		return " violates foreign key constraint " + ViolatedConstraints.name(name(suspect));
	}

	private String name(Suspect suspect) throws SQLException {
		if (!suspect.key.clause().name().isEmpty()) {
			return suspect.key.clause().name();
		}
		return ViolatedConstraints.names(this.catalog, new TableDraft(suspect.key.child()))
			.entrySet()
			.stream()
			.filter((each) -> each.getKey().node().place().start() == suspect.position())
			.map(Map.Entry::getValue)
			.findFirst()
			.orElseThrow();
	}

	private TableDraft parent(ForeignKey key) throws SQLException {
		return new TableDraft(this.catalog.get(key.parentName()).object());
	}

	private static List<String> noted(int count) {
		return IntStream.range(0, count).mapToObj((i) -> "value" + i).toList();
	}

	/**
	 * What a write does to the rows of a table. An update does both.
	 */
	public enum Change {

		ADDS, REMOVES

	}

	/**
	 * Runs the write once more, and undoes everything.
	 */
	@FunctionalInterface
	public interface Trial {

		/**
		 * Run statements, the write, a query, and in any case a last statement.
		 * @return the first column of the query; nothing if a step has failed
		 */
		List<String> run(List<String> before, String query, String last) throws SQLException;

	}

	/**
	 * A key that is violated if a child is added, or one that is if a parent is removed.
	 */
	private record Suspect(ForeignKey key, Change change) {

		int position() {
			return this.key.clause().node().place().start();
		}

		/**
		 * RESTRICT is checked at once, also in a deferred key.
		 */
		boolean restricts() {
			return this.change == Change.REMOVES
					&& SqlTokens.all(this.key.clause().body()).stream().anyMatch((token) -> token.is("RESTRICT"));
		}

		List<String> triggers(int number, TableDraft parent) {
			boolean adds = this.change == Change.ADDS;
			List<String> columns = adds ? this.key.columns() : this.key.targets(parent);
			List<String> values = of(adds ? "new" : "old", columns);
			String condition = adds
					? String.join(" IS NOT NULL AND ", values) + " IS NOT NULL AND " + lacksParent(parent, values)
					: hasChild(values);
			String head = "CREATE TEMP TRIGGER " + NOTES + "_" + number;
			String rest = " ON " + (adds ? this.key.child() : parent.table()).qualified() + " WHEN " + condition;
			String body = " BEGIN INSERT INTO " + NOTES + " (suspect, " + ObjectName.list(noted(columns.size()))
					+ ") VALUES (" + number + ", " + String.join(", ", values) + "); END";
			String changed = " AND (" + String.join(", ", of("old", columns)) + ") IS NOT ("
					+ String.join(", ", of("new", columns)) + ")";
			return List.of(head + (adds ? " AFTER INSERT" : " AFTER DELETE") + rest + body,
					head + "_update AFTER UPDATE" + rest + changed + body);
		}

		/**
		 * Return the condition that a noted value is a violation at the end of the write.
		 */
		String isOrphan(TableDraft parent) {
			List<String> values = of("o", noted(this.key.columns().size()));
			return lacksParent(parent, values) + ((this.change == Change.ADDS) ? "" : " AND " + hasChild(values));
		}

		private String lacksParent(TableDraft parent, List<String> values) {
			return "NOT " + exists(parent.table(), this.key.targets(parent), values);
		}

		private String hasChild(List<String> values) {
			return exists(this.key.child(), this.key.columns(), values);
		}

		private static String exists(SchemaObject table, List<String> columns, List<String> values) {
			return "EXISTS (SELECT 1 FROM " + table.qualified() + " t WHERE (" + String.join(", ", of("t", columns))
					+ ") = (+" + String.join(", +", values) + "))";
		}

		private static List<String> of(String row, List<String> columns) {
			return columns.stream().map((column) -> row + "." + Quoting.identifier(column)).toList();
		}

	}

}
