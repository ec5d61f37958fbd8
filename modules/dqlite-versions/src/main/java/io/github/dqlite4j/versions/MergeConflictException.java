package io.github.dqlite4j.versions;

import java.sql.SQLException;
import java.util.List;

/**
 * Thrown when a merge has conflicts. Nothing was changed.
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
		super("Nothing was changed: both sides have changed " + conflicts.size() + " row(s) differently, for example "
				+ conflicts.stream().limit(MAX_SHOWN).map(Object::toString).toList()
				+ ". Merge with --ours, --theirs or a ConflictResolver, or resolve each row in the tables "
				+ "dolt_conflicts_… that CALL dolt_merge creates", "23000");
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
