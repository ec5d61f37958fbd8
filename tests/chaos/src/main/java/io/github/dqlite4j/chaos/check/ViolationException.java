package io.github.dqlite4j.chaos.check;

import org.jspecify.annotations.Nullable;

/**
 * Reports a violation that a fault has found.
 */
@SuppressWarnings("serial")
public final class ViolationException extends RuntimeException {

	private final Anomaly anomaly;

	/**
	 * Create an exception.
	 * @param anomaly the kind of violation
	 * @param description the details
	 */
	public ViolationException(Anomaly anomaly, String description) {
		this(anomaly, description, null);
	}

	/**
	 * Create an exception.
	 * @param anomaly the kind of violation
	 * @param description the details
	 * @param cause the cause
	 */
	public ViolationException(Anomaly anomaly, String description, @Nullable Throwable cause) {
		super(description, cause);
		this.anomaly = anomaly;
	}

	/**
	 * Return the kind of violation.
	 */
	public Anomaly anomaly() {
		return this.anomaly;
	}

}
