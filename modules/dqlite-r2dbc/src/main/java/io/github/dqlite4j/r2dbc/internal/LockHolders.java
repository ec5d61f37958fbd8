package io.github.dqlite4j.r2dbc.internal;

import reactor.util.context.ContextView;

/**
 * What a connection factory tells the starter, so that the holder of the write lock need
 * not wait for a pool.
 */
public interface LockHolders {

	/**
	 * Return whether a subscriber runs inside a transaction of Spring, suspended or not,
	 * that holds the write lock, or row locks.
	 */
	boolean holdsWriteLock(ContextView subscriber);

	/**
	 * Return whether that transaction keeps all other writers out.
	 */
	boolean holdsWholeLock(ContextView subscriber);

}
