package io.github.dqlite4j.jdbc.internal.dispatch;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;

/**
 * Lets a test run statements with and without each rewrite. A connection gives it by
 * {@code unwrap}. It is for the thread that uses the connection.
 */
public interface RewriteSwitch {

	/**
	 * Translate all later statements of the connection without some passes.
	 * @param passes those to leave out; none to run all again
	 */
	void leaveOut(Set<Rewrite> passes);

	/**
	 * Return the passes that have changed the last statement that the connection has
	 * translated and run.
	 */
	Set<Rewrite> lastRewrites();

}
