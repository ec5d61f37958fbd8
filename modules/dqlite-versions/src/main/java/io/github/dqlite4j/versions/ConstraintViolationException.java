package io.github.dqlite4j.versions;

import java.sql.SQLException;
import java.util.List;

/**
 * Thrown when rows would violate a constraint after a merge, revert, cherry-pick or
 * reset. Nothing was changed.
 */
public class ConstraintViolationException extends SQLException {

	private static final long serialVersionUID = 1L;

	private final transient List<ConstraintViolation> violations;

	/**
	 * Create an instance.
	 * @param message the message
	 * @param state the SQLState
	 * @param code the result code of the engine
	 * @param violations the rows
	 */
	public ConstraintViolationException(String message, String state, int code, List<ConstraintViolation> violations) {
		super(message, state, code);
		this.violations = List.copyOf(violations);
	}

	/**
	 * Return the rows. If there are more than a thousand, some are left out.
	 * @return the violations
	 */
	public List<ConstraintViolation> violations() {
		return this.violations;
	}

}
