package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * Merges the definitions of tables, indexes, views and triggers. If only one side has
 * changed a definition, it is used. If both have changed different columns of a table,
 * the changes are combined.
 */
final class SchemaMerge {

	private SchemaMerge() {
	}

	/**
	 * Merge definitions.
	 * @param difference the changes of the other branch
	 * @param ours the definitions of the current branch
	 * @param conflicts receives the names of the definitions that both have changed; the
	 * result contains those of the current branch
	 * @return the merged definitions
	 */
	static Set<SchemaObject> merge(Difference difference, Set<SchemaObject> ours, Set<String> conflicts)
			throws SQLException {
		Map<List<String>, SchemaObject> before = byName(difference.before());
		Map<List<String>, SchemaObject> theirs = byName(difference.after());
		Map<List<String>, SchemaObject> present = byName(ours);
		Set<List<String>> names = new LinkedHashSet<>(present.keySet());
		names.addAll(theirs.keySet());
		Set<SchemaObject> merged = new LinkedHashSet<>();
		for (List<String> name : names) {
			SchemaObject base = before.get(name);
			SchemaObject own = withJsonOf(theirs.get(name), present.get(name), base);
			SchemaObject their = withJsonOf(own, theirs.get(name), base);
			if (areEqual(their, base) || areEqual(their, own)) {
				add(merged, own);
			}
			else if (areEqual(own, base)) {
				add(merged, (their != null) ? their.withoutHistory() : null);
			}
			else {
				String sql = (base != null && own != null && their != null && own.isTable())
						? TableParts.parse(own.sql()).merge(TableParts.parse(base.sql()), TableParts.parse(their.sql()))
						: sameView(own, their);
				if (sql == null) {
					conflicts.add(String.join(" ", name));
				}
				add(merged, (sql != null && own != null) ? own.withSql(sql) : own);
			}
		}
		return merged;
	}

	/**
	 * One script gives a view its mark on only one of two branches if it has run before
	 * an upgrade on the other.
	 * @return the definition with the mark, or {@code null} if they differ in more
	 */
	private static @Nullable String sameView(@Nullable SchemaObject own, @Nullable SchemaObject their)
			throws SQLException {
		if (own == null || their == null || !own.type().equals("view")) {
			return null;
		}
		String marked = WrittenView.marked(own.sql());
		return marked.equals(WrittenView.marked(their.sql())) ? marked : null;
	}

	/**
	 * One script gives two branches different forms of a JSON column if it has run before
	 * an upgrade on one, and after it on the other. The form that keeps its text wins.
	 * @return the table with that form wherever the other side has it and the base has no
	 * JSON
	 */
	private static @Nullable SchemaObject withJsonOf(@Nullable SchemaObject other, @Nullable SchemaObject table,
			@Nullable SchemaObject base) {
		if (table == null || other == null || !table.isTable() || areEqual(table, other)) {
			return table;
		}
		Map<String, StoredType> others = StoredType.of(TableDefinition.parse(other.sql()));
		if (base != null) {
			StoredType.of(TableDefinition.parse(base.sql())).forEach((column, type) -> {
				if (SqlType.declared(type.declared()).kind() == SqlType.Kind.JSON) {
					others.remove(column);
				}
			});
		}
		StringBuilder sql = new StringBuilder(table.sql());
		for (TableDefinition.Column column : TableDefinition.parse(table.sql()).columns()) {
			String text = JsonColumns.keepingText(column.declaredType());
			StoredType their = others.get(column.name());
			if (their != null && their.declared().equals(text) && JsonColumns.writtenName(text) != null) {
				int shift = sql.length() - table.sql().length();
				sql.replace(column.type().place().start() + shift, column.type().place().end() + shift, text);
			}
		}
		return table.sql().contentEquals(sql) ? table : table.withSql(sql.toString());
	}

	/**
	 * Reject a foreign key of one side to a table that the other has dropped or renamed.
	 */
	static void requireParents(Set<SchemaObject> merged, Set<SchemaObject> ours, Set<SchemaObject> theirs)
			throws DefinitionConflictException {
		Map<String, String> broken = withoutParent(merged);
		broken.keySet().removeAll(withoutParent(ours).keySet());
		broken.keySet().removeAll(withoutParent(theirs).keySet());
		if (!broken.isEmpty()) {
			throw new DefinitionConflictException("Nothing was changed: " + String.join(" and ", broken.keySet())
					+ ", which one side has dropped or renamed. Make the same change on both, commit, and try again",
					broken.values());
		}
	}

	/**
	 * Return the tables that refer to a missing one, by a description of their foreign
	 * key.
	 */
	private static Map<String, String> withoutParent(Set<SchemaObject> schema) {
		Map<String, SchemaObject> tables = History.tables(schema);
		Map<String, String> broken = new TreeMap<>();
		for (SchemaObject table : tables.values()) {
			TableDefinition.parse(table.sql())
				.constraints(Constraint.Kind.FOREIGN_KEY)
				.stream()
				.map((key) -> key.reference().parent().text())
				.filter((parent) -> !tables.containsKey(parent))
				.forEach((parent) -> broken.put(table.name() + " refers to " + parent, table.name()));
		}
		return broken;
	}

	private static Map<List<String>, SchemaObject> byName(Set<SchemaObject> schema) {
		Map<List<String>, SchemaObject> objects = new LinkedHashMap<>();
		schema.forEach((object) -> objects.put(List.of(object.type(), object.name()), object));
		return objects;
	}

	private static boolean areEqual(@Nullable SchemaObject one, @Nullable SchemaObject other) {
		return (one == null || other == null) ? one == other : one.sql().equals(other.sql());
	}

	private static void add(Set<SchemaObject> merged, @Nullable SchemaObject object) {
		if (object != null) {
			merged.add(object);
		}
	}

}
