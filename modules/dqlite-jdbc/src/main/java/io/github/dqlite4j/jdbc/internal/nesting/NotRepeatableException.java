package io.github.dqlite4j.jdbc.internal.nesting;

/**
 * Thrown if a transaction can't be repeated with the same effect. The message is a clause
 * that gives the reason.
 */
public final class NotRepeatableException extends Exception {

	private static final long serialVersionUID = 1L;

	private static final int MOST_SHOWN = 200;

	NotRepeatableException(String reason) {
		super(reason);
	}

	NotRepeatableException(Step step, String problem) {
		super("'" + shortened(step.statement().sql()) + "' " + problem);
	}

	private static String shortened(String sql) {
		return (sql.length() > MOST_SHOWN) ? sql.substring(0, MOST_SHOWN) + "…" : sql;
	}

}
