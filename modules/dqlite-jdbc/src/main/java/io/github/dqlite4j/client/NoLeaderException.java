package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.Map;

/**
 * The former name of the exception for a search that found no leader. It is the
 * superclass of the present one, so that either can be caught.
 *
 * @deprecated use {@link io.github.dqlite4j.client.leader.NoLeaderException}
 */
@Deprecated
public abstract class NoLeaderException extends IOException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create the exception.
	 * @param message the message
	 */
	protected NoLeaderException(String message) {
		super(message);
	}

	/**
	 * Return whether a setting or certificate must be changed before a retry can succeed.
	 * @return whether a retry would fail as well
	 */
	public abstract boolean isPermanent();

	/**
	 * Return the failure of each node.
	 * @return the reasons by address
	 */
	public abstract Map<String, String> reasons();

}
