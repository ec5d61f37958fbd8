package io.github.dqlite4j.versions;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Resolves conflicts in some columns by their greater value.
 *
 * @param columns the names of the columns
 */
record LatestValues(Set<String> columns) implements ConflictResolver {

	@Override
	public boolean supports(Conflict conflict) {
		return conflict.ours() != null && conflict.theirs() != null && this.columns.containsAll(conflict.columns());
	}

	@Override
	public Map<String, @Nullable Object> resolve(Conflict conflict) {
		Map<String, @Nullable Object> latest = new HashMap<>();
		for (String column : conflict.columns()) {
			Object ours = conflict.ours().get(column);
			Object theirs = conflict.theirs().get(column);
			latest.put(column, isGreater(ours, theirs) ? ours : theirs);
		}
		return latest;
	}

	@SuppressWarnings("unchecked")
	private static boolean isGreater(@Nullable Object ours, @Nullable Object theirs) {
		return theirs == null || ours instanceof Comparable<?> value && ours.getClass() == theirs.getClass()
				&& ((Comparable<Object>) value).compareTo(theirs) > 0;
	}

}
