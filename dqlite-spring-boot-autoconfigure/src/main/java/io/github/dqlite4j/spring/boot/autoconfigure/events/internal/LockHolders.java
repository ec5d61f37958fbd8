package io.github.dqlite4j.spring.boot.autoconfigure.events.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;

/**
 * Asks the leader who holds the write lock. The driver only knows who has asked for it.
 */
final class LockHolders {

	private static final Duration TIMEOUT = Duration.ofSeconds(1);

	/**
	 * The middle of a client name such as
	 * {@code shop, process 7 on web-1, 10.0.0.1:5000}.
	 */
	private static final Pattern PROCESS = Pattern.compile("process \\d+[^,]*");

	private LockHolders() {
	}

	static boolean isIdleInThisProcess(Cluster cluster, Duration time) {
		Deadline deadline = Deadline.after(TIMEOUT);
		try (Session session = cluster.openSession(deadline)) {
			String process = processOf(ClusterAdministration.clientName(session));
			String database = cluster.options().database().toString();
			return session.isBundledEngine() && ClusterAdministration.connections(session, deadline)
				.stream()
				.anyMatch((open) -> open.holdsWriteLock() && open.database().equals(database) && isIdle(open, time)
						&& processOf(open.client()).equals(process));
		}
		catch (IOException | EngineException ex) {
			// the write that waits for the lock reports what is wrong with the leader
			return false;
		}
	}

	private static boolean isIdle(OpenConnection connection, Duration time) {
		return (connection.state().equals("idle in transaction") || connection.state().equals("stepped aside"))
				&& connection.stateAge().compareTo(time) >= 0;
	}

	private static String processOf(String client) {
		Matcher process = PROCESS.matcher(client);
		return process.find() ? process.group() : "";
	}

}
