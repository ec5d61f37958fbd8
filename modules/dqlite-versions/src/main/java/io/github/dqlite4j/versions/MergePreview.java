package io.github.dqlite4j.versions;

import java.util.List;

/**
 * What a merge would do.
 *
 * @param kind the kind of merge
 * @param changes how the rows of this branch would change, apart from the values in
 * conflict; if there are violations or conflicting definitions, the changes of the other
 * side since the merge base
 * @param conflicts the rows that both sides have changed differently
 * @param violations the rows that would violate a constraint, if the conflicts were
 * resolved in favor of this branch
 * @param conflictingDefinitions the tables, indexes and views that the sides have changed
 * in ways that exclude each other; no rows are compared then
 * @param discarded the values that would go with a dropped column, unless there are
 * violations or conflicting definitions
 */
public record MergePreview(MergeResult.Kind kind, List<RowChange> changes, List<Conflict> conflicts,
		List<ConstraintViolation> violations, List<String> conflictingDefinitions, List<DiscardedValues> discarded) {

	/**
	 * Create the preview of a merge that discards no values.
	 * @param kind the kind of merge
	 * @param changes how the rows of this branch would change
	 * @param conflicts the rows that both sides have changed differently
	 * @param violations the rows that would violate a constraint
	 * @param conflictingDefinitions the definitions that exclude each other
	 */
	public MergePreview(MergeResult.Kind kind, List<RowChange> changes, List<Conflict> conflicts,
			List<ConstraintViolation> violations, List<String> conflictingDefinitions) {
		this(kind, changes, conflicts, violations, conflictingDefinitions, List.of());
	}

	/**
	 * Return whether the merge would succeed without a resolver.
	 * @return whether there are neither conflicts nor violations
	 */
	public boolean isMergeable() {
		return this.conflicts.isEmpty() && this.violations.isEmpty() && this.conflictingDefinitions.isEmpty();
	}

}
