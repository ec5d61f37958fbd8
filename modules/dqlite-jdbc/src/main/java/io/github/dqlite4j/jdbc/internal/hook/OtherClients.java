package io.github.dqlite4j.jdbc.internal.hook;

/**
 * Tells an instance that waits for another's migration whether that is going on. A client
 * works if it runs a statement or a commit, or has done so within a minute. If the leader
 * does not tell, nobody works.
 */
public interface OtherClients {

	/**
	 * Return the name under which the leader lists the asking connection.
	 * @return the name; empty if it has no session
	 */
	String ownName();

	/**
	 * Return whether the holder of the write lock works.
	 */
	boolean isWriterWorking();

	/**
	 * Return whether a client works.
	 * @param name its {@link #ownName()}
	 */
	boolean isWorking(String name);

}
