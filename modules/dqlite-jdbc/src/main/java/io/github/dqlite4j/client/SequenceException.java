package io.github.dqlite4j.client;

/**
 * Thrown by {@link Sequences} if a sequence has no value.
 *
 * @deprecated together with {@link Sequences}
 */
@Deprecated
public final class SequenceException extends Exception {

	private static final long serialVersionUID = 1L;

	private final Reason reason;

	SequenceException(String message, Reason reason) {
		super(message);
		this.reason = reason;
	}

	/**
	 * Return why the sequence has no value.
	 * @return the reason
	 */
	public Reason reason() {
		return this.reason;
	}

	/**
	 * Why a sequence has no value.
	 */
	public enum Reason {

		/**
		 * It has reached its end and does not cycle.
		 */
		EXHAUSTED,

		/**
		 * It was restored from a backup without its counter.
		 */
		COUNTER_MISSING

	}

}
