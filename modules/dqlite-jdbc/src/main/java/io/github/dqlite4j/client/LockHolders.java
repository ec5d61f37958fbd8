package io.github.dqlite4j.client;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Says who holds the write lock, as for the message of a timeout. The node knows the
 * holder's process, address and statement. Its thread is only known in its own process.
 */
final class LockHolders {

	private static final int LOCKED = 6;

	private LockHolders() {
	}

	/**
	 * Add to the failure of a request that has not got the lock what the node does not
	 * know. Other failures stay as they are.
	 */
	static Response.Failure name(Response.Failure failure, NodeConnection waiter) {
		return switch (FailureKind.of(failure)) {
			case BUSY -> new Response.Failure(failure.code(), withThread(failure.message()));
			case CANCELLED ->
				new Response.Failure(failure.code(), waiter.lastWait().explain(withThread(failure.message())));
			default -> ((failure.code() & 0xff) == LOCKED)
					? new Response.Failure(failure.code(), withThread(failure.message())) : failure;
		};
	}

	/**
	 * Describe the holder of the whole lock among the connections of a node, or return
	 * {@code null}. Only the node knows whose row a request waits for.
	 */
	static @Nullable String describe(List<OpenConnection> listed, String database) {
		return among(listed, database).filter((open) -> !open.holdsRows())
			.findFirst()
			.map((open) -> withThread("connection " + open.id() + " (" + open.client() + ", from " + open.address()
					+ ") for " + open.lockAge().toMillis() + " ms, whose last statement is: " + open.statement()))
			.orElse(null);
	}

	static Optional<Duration> lockAge(List<OpenConnection> listed, String database) {
		return among(listed, database).findFirst().map(OpenConnection::lockAge);
	}

	static boolean isIdleInThisProcess(List<OpenConnection> listed, String database, Duration time) {
		return among(listed, database).anyMatch((open) -> isOfThisProcess(open)
				&& (open.state().equals("idle in transaction") || open.state().equals("stepped aside"))
				&& open.stateAge().compareTo(time) >= 0);
	}

	static boolean isOfThisProcess(OpenConnection open) {
		return open.client().contains(Introduction.PROCESS + ",");
	}

	private static Stream<OpenConnection> among(List<OpenConnection> listed, String database) {
		return listed.stream()
			.filter((open) -> open.holdsWriteLock() && open.database().equals(database) && open.mayBlockOthers())
			.sorted(Comparator.comparing(OpenConnection::lockAge).reversed());
	}

	/**
	 * The holder may belong to any data source, so all connections of the process count.
	 */
	private static String withThread(String holder) {
		if (!holder.contains(Introduction.PROCESS)) {
			return holder;
		}
		for (NodeConnection other : NodeConnection.all()) {
			String address = other.localAddress();
			if (holder.contains(" " + address + ",") || holder.contains(" " + address + ")")) {
				return holder + "; in this process, " + name(other.lastWait().thread()) + " uses that connection";
			}
		}
		return holder;
	}

	static String name(Thread thread) {
		return "the thread '" + (thread.getName().isEmpty() ? thread.toString() : thread.getName()) + "'";
	}

}
