package io.github.dqlite4j.versions.internal.storage;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * What a commit of a merged branch has changed in a table. Rows use the names that the
 * columns had when the branch was merged.
 *
 * @param definitions the table or view with its indexes and triggers after the commit
 * @param redefined whether the commit has changed these
 * @param before the names in the rows, by the names that the columns had before the
 * commit
 * @param after the same after the commit
 * @param added the values that the other rows have in new columns
 * @param changes the changed rows
 * @param origins the commits that rows come from, by key, unless it is this commit
 */
public record MergedTable(Set<SchemaObject> definitions, boolean redefined, Map<String, String> before,
		Map<String, String> after, Map<String, @Nullable Object> added, RowChanges changes,
		Map<List<@Nullable Object>, String> origins) {

}
