package io.github.dqlite4j.oracle;

/**
 * The ways in which a step may end otherwise than in PostgreSQL. The manual of the row
 * locks has each of them.
 */
enum Divergence {

	RUNS_AGAIN("a statement that has waited begins anew"),

	CHANGES_OTHER_ROWS("a statement that has begun anew changes other rows"),

	EARLIER_FAILURE("we fail without a wait"),

	EARLIER_DEADLOCK("we find a deadlock earlier"),

	NO_WAIT_TO_SKIP("we skip without a wait"),

	SHARER_PASSES("a sharer passes a waiter"),

	LONGER_WAIT("we wait longer"),

	OWN_LOCK("an inner transaction does not wait for its outer one"),

	WHOLE_LOCK("a version needs the whole lock"),

	/** PostgreSQL itself has no fixed answer then. */
	RACE("two waiters go on at once");

	private final String title;

	Divergence(String title) {
		this.title = title;
	}

	@Override
	public String toString() {
		return this.title;
	}

}
