package io.github.dqlite4j.chaos.history;

/**
 * The outcome of an operation as the client knows it.
 */
public enum Outcome {

	/**
	 * It was acknowledged.
	 */
	OK("ok", true, true),

	/**
	 * The client rolled it back.
	 */
	ROLLED_BACK("rolled back", false, false),

	/**
	 * The driver reported that it was not executed or rolled back.
	 */
	FAILED("failed", false, false),

	/**
	 * The driver reported it as in doubt, and the outcome could not be determined later.
	 */
	UNKNOWN("unknown", false, true),

	/**
	 * The driver reported it as in doubt, and a later write transaction found that it was
	 * applied.
	 */
	FOUND("unknown, then found applied", true, true),

	/**
	 * The driver reported it as in doubt, and a later write transaction found that it was
	 * not applied.
	 */
	NOT_FOUND("unknown, then found not applied", false, false);

	private final String title;

	private final boolean required;

	private final boolean allowed;

	Outcome(String title, boolean required, boolean allowed) {
		this.title = title;
		this.required = required;
		this.allowed = allowed;
	}

	/**
	 * Return whether the operation must have been applied.
	 */
	public boolean isRequired() {
		return this.required;
	}

	/**
	 * Return whether the operation may have been applied.
	 */
	public boolean isAllowed() {
		return this.allowed;
	}

	@Override
	public String toString() {
		return this.title;
	}

}
