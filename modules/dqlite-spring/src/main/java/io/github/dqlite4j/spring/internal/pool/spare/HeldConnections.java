package io.github.dqlite4j.spring.internal.pool.spare;

import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The connections that each thread has borrowed from the pools of an application.
 * <p>
 * It asks a connection whether it is closed, so it needs no wrapper, and any thread may
 * close one. The references are weak, because a thread can outlive the application.
 */
final class HeldConnections {

	private final ThreadLocal<List<WeakReference<Connection>>> borrowed = ThreadLocal
		.withInitial(() -> new ArrayList<>(2));

	/**
	 * Return whether a connection that the current thread has borrowed is still open.
	 */
	boolean any() {
		List<WeakReference<Connection>> connections = this.borrowed.get();
		connections.removeIf((connection) -> isReturned(connection.get()));
		return !connections.isEmpty();
	}

	void add(Connection connection) {
		this.borrowed.get().add(new WeakReference<>(connection));
	}

	static boolean isReturned(@Nullable Connection connection) {
		try {
			return connection == null || connection.isClosed();
		}
		catch (SQLException ex) {
			return true;
		}
	}

}
