package io.github.dqlite4j.hibernate.function;

/**
 * Tells functions whether their result is compared with an instant, which is stored in
 * UTC, or with a local time.
 */
public interface MomentComparison {

	/**
	 * Return whether the current expression is compared with an instant.
	 * @return {@code true} for the operands of such a comparison
	 */
	boolean isComparingMoments();

}
