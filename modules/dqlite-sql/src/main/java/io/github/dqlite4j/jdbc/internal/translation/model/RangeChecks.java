package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;

/**
 * Decides whether a calculation refuses a result that is out of range, such as the day
 * after 9999-12-31. Without its check, a time becomes NULL, and an integer a double.
 */
public final class RangeChecks {

	private boolean omitting;

	private int omitted;

	/**
	 * Return whether a rule is to write the check that its calculation needs.
	 */
	public boolean apply() {
		if (this.omitting) {
			this.omitted++;
		}
		return !this.omitting;
	}

	/**
	 * Translate a copy of an expression for rows that the statement may not be about.
	 */
	public <T> Unchecked<T> omitIn(Rule<T> rule) throws SQLException {
		boolean before = this.omitting;
		int mark = this.omitted;
		this.omitting = true;
		try {
			T result = rule.apply();
			return new Unchecked<>(result, this.omitted > mark);
		}
		finally {
			this.omitting = before;
		}
	}

	/**
	 * A translation without checks.
	 *
	 * @param <T> its type
	 * @param result the translation
	 * @param differs whether it would otherwise have had any
	 */
	public record Unchecked<T>(T result, boolean differs) {
	}

	/**
	 * A translation that is put off until the checks are omitted.
	 *
	 * @param <T> its type
	 */
	@FunctionalInterface
	public interface Rule<T> {

		T apply() throws SQLException;

	}

}
