package io.github.dqlite4j.jdbc.internal.replay;

import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;

/**
 * Thrown if a transaction can't be repeated with the same effect. The message is a clause
 * that gives the reason.
 */
public final class NotRepeatableException extends Exception {

	private static final long serialVersionUID = 1L;

	private static final int MOST_SHOWN = 200;

	private final Refusal refusal;

	/**
	 * Create the exception for a replay after a failover.
	 * @param refusal the kind of reason, for the meters
	 */
	public NotRepeatableException(Refusal refusal, String reason) {
		super(reason);
		this.refusal = refusal;
	}

	public NotRepeatableException(String reason) {
		this(Refusal.DIFFERENT_RESULT, reason);
	}

	public NotRepeatableException(Step step, String problem) {
		this("'" + shortened(step.original().sql()) + "' " + problem);
	}

	/**
	 * Return the kind of reason.
	 */
	public Refusal refusal() {
		return this.refusal;
	}

	private static String shortened(String sql) {
		return (sql.length() > MOST_SHOWN) ? sql.substring(0, MOST_SHOWN) + "…" : sql;
	}

}
