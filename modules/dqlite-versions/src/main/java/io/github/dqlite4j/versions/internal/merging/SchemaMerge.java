package io.github.dqlite4j.versions.internal.merging;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.internal.storage.SchemaObject;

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
	static Set<SchemaObject> merge(Difference difference, Set<SchemaObject> ours, Set<String> conflicts) {
		Map<List<String>, SchemaObject> before = byName(difference.before());
		Map<List<String>, SchemaObject> theirs = byName(difference.after());
		Map<List<String>, SchemaObject> present = byName(ours);
		Set<List<String>> names = new LinkedHashSet<>(present.keySet());
		names.addAll(theirs.keySet());
		Set<SchemaObject> merged = new LinkedHashSet<>();
		for (List<String> name : names) {
			SchemaObject base = before.get(name);
			SchemaObject own = present.get(name);
			SchemaObject their = theirs.get(name);
			if (areEqual(their, base) || areEqual(their, own)) {
				add(merged, own);
			}
			else if (areEqual(own, base)) {
				add(merged, (their != null) ? their.withoutHistory() : null);
			}
			else {
				String sql = (base != null && own != null && their != null && own.isTable())
						? TableParts.parse(own.sql()).merge(TableParts.parse(base.sql()), TableParts.parse(their.sql()))
						: null;
				if (sql == null) {
					conflicts.add(String.join(" ", name));
				}
				add(merged, (sql != null && own != null) ? own.withSql(sql) : own);
			}
		}
		return merged;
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
