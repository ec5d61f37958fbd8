package io.github.dqlite4j.hibernate.function;

/**
 * Tells functions whether their result stands beside an instant, which is stored in UTC,
 * or beside a local time.
 */
public interface MomentComparison {

	/**
	 * Return whether the current expression is compared with an instant, or becomes one.
	 * @return {@code true} for the operands of such a comparison or assignment
	 */
	boolean isComparingMoments();

}
