package io.github.dqlite4j.versions;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.internal.text.RowText;

/**
 * Thrown when a merge, revert or cherry-pick has conflicts. Nothing was changed.
 */
public class MergeConflictException extends SQLException {

	private static final long serialVersionUID = 1L;

	private static final int MAX_SHOWN = 3;

	private final transient List<Conflict> conflicts;

	/**
	 * Create an instance.
	 * @param conflicts the conflicts
	 */
	public MergeConflictException(List<Conflict> conflicts) {
		this("both sides have changed " + conflicts.size() + " row(s) differently",
				"Merge with --ours, --theirs or a ConflictResolver, or resolve each row in "
						+ "the tables dolt_conflicts_… that CALL dolt_merge creates",
				conflicts);
	}

	/**
	 * Create an instance for a revert or cherry-pick.
	 * @param reason why there are conflicts
	 * @param remedy what the caller can do
	 * @param conflicts the conflicts
	 */
	public MergeConflictException(String reason, String remedy, List<Conflict> conflicts) {
		super("Nothing was changed: " + reason + ": "
				+ conflicts.stream()
					.limit(MAX_SHOWN)
					.map((conflict) -> RowText.ofConflict(conflict.table(), conflict.columns(), conflict.ours(),
							conflict.theirs()))
					.distinct()
					.collect(Collectors.joining("; "))
				+ ((conflicts.size() > MAX_SHOWN) ? "; …. " : ". ") + remedy, SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
		this.conflicts = List.copyOf(conflicts);
	}

	/**
	 * Return the conflicts, one for each row.
	 * @return the conflicts
	 */
	public List<Conflict> conflicts() {
		return this.conflicts;
	}

}
