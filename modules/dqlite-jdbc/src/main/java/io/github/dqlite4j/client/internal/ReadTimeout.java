package io.github.dqlite4j.client.internal;

import java.time.Duration;

/**
 * How long a connection waits for a response.
 *
 * @param time the time; zero means for ever
 * @param isFixed whether the user has set it. The default starts again whenever the node
 * is seen to work on the request
 */
public record ReadTimeout(Duration time, boolean isFixed) {

	/**
	 * Return the timeout after {@code setNetworkTimeout}. A pool sets its own time while
	 * it validates a connection, and then the one that it has read before. That must
	 * bring back the default.
	 * @param initial the timeout of the data source
	 */
	public ReadTimeout changeTo(Duration other, ReadTimeout initial) {
		return (other.equals(initial.time) && !other.equals(this.time)) ? initial : new ReadTimeout(other, true);
	}

}
