package io.github.dqlite4j.sample.live;

import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEvents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Announces changes of the data to all instances.
 */
@Component
public class Changes {

	private static final Logger logger = LoggerFactory.getLogger(Changes.class);

	/**
	 * Absent on another database than dqlite.
	 */
	private final ObjectProvider<ClusterEvents> events;

	Changes(ObjectProvider<ClusterEvents> events) {
		this.events = events;
	}

	/**
	 * Announce the change of the current transaction, if and when it commits.
	 */
	public void announce() {
		this.events.ifAvailable((cluster) -> cluster.publish(new DataChanged()));
	}

	/**
	 * Announce a change that is already saved. A failure is only logged, or the user
	 * would take the change for failed.
	 */
	public void announceSaved() {
		try {
			announce();
		}
		catch (DataAccessException ex) {
			logger.warn("Open pages will show this change only with the next one", ex);
		}
	}

}
