package io.github.dqlite4j.jdbc.internal.hook;

/**
 * What the transaction of a connection has done so far.
 */
public enum TransactionState {

	/**
	 * There is none, also if the next statement would begin one.
	 */
	NONE,

	/**
	 * It is open, and has not written.
	 */
	READING,

	/**
	 * It has written, has taken the write lock, or has failed.
	 */
	WRITING

}
