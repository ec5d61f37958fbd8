package io.github.dqlite4j.spring.internal.eventlog;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.spring.internal.instances.InstanceCount;
import org.jspecify.annotations.Nullable;

/**
 * Notices lost instances in the leader's list of connections, so nobody has to write
 * heartbeats. Each instance has one connection that polls the log, also if it has no node
 * or runs an earlier release.
 * <p>
 * The connection of a killed instance disappears. That of a machine without power stays
 * for a while, and falls silent. A new leader has none of the old connections, so a
 * failover counts as a loss: an instance may have died in it.
 * <p>
 * A process of this application that does not poll publishes no evictions either. It may
 * run an earlier release, or still be starting. Nobody is caught up while there is such
 * an outsider, and its end counts as a loss.
 */
final class InstanceWatch {

	/**
	 * The type of the entry by which an instance says that it stops in order. Its text is
	 * the client name of the poller.
	 */
	static final String STOPPED = "stopped";

	private static final Duration SILENCE = Duration.ofSeconds(5);

	/**
	 * A little less than the longest time between two lists.
	 */
	private static final Duration UNTIL_SECOND_REPORT = Duration.ofMillis(400);

	/**
	 * The part of a client's name that a {@link PendingMark} changes.
	 */
	private static final Pattern APPLICATION = Pattern.compile("^.*, (?=process \\d)");

	private final ConnectionOptions options;

	private final Set<String> stopped = new HashSet<>();

	/**
	 * The pollers of the last list, and whether each was silent.
	 */
	private volatile Map<Poller, Boolean> pollers = Map.of();

	/**
	 * The processes that poll, or did. One that stops may close its pool after its
	 * poller.
	 */
	private final Set<String> insiders = new HashSet<>();

	private Set<String> outsiders = Set.of();

	private @Nullable Deadline secondReport;

	InstanceWatch(ConnectionOptions options) {
		this.options = options;
	}

	void stopped(String client) {
		if (!this.pollers.isEmpty()) {
			this.stopped.add(originOf(client));
		}
	}

	boolean seesOthers() {
		return this.pollers.size() > 1;
	}

	/**
	 * Return the processes of the last list that have this application's name, but don't
	 * read the log.
	 */
	Set<String> outsiders() {
		return this.outsiders;
	}

	/**
	 * Compare a list with the last one. The log must have been read since the list was
	 * made. A loss is reported twice, because the last commit of the instance may still
	 * be on its way the first time.
	 * @return whether to report a loss
	 */
	boolean reportsLoss(List<OpenConnection> connections) {
		Map<Poller, Boolean> listed = new HashMap<>();
		for (OpenConnection connection : connections) {
			Optional<Poller> known = this.pollers.keySet().stream().filter((poller) -> poller.is(connection)).findAny();
			if (known.isPresent() || isPoller(connection)) {
				listed.put(
						known.orElseGet(
								() -> new Poller(connection.node(), connection.id(), originOf(connection.client()))),
						connection.stateAge().compareTo(SILENCE) > 0);
			}
		}
		boolean lost = losesOutsider(InstanceCount.processes(connections, this.options), listed.keySet());
		for (Poller poller : this.pollers.keySet()) {
			boolean fellSilent = listed.getOrDefault(poller, false) && !this.pollers.getOrDefault(poller, false);
			lost |= (fellSilent || !listed.containsKey(poller)) && this.stopped.stream().noneMatch(poller::isFrom);
		}
		this.stopped.removeIf((origin) -> listed.keySet().stream().noneMatch((poller) -> poller.isFrom(origin)));
		this.pollers = listed;
		boolean reports = lost || (this.secondReport != null && this.secondReport.isOver());
		if (reports) {
			this.secondReport = lost ? Deadline.after(UNTIL_SECOND_REPORT) : null;
		}
		return reports;
	}

	private boolean losesOutsider(Set<String> processes, Set<Poller> polling) {
		this.insiders.retainAll(processes);
		processes.stream()
			.filter((process) -> polling.stream().anyMatch((poller) -> poller.isFrom(process + ",")))
			.forEach(this.insiders::add);
		Set<String> former = this.outsiders;
		this.outsiders = new HashSet<>(processes);
		this.outsiders.removeAll(this.insiders);
		return !this.outsiders.containsAll(former);
	}

	private boolean isPoller(OpenConnection connection) {
		return connection.database().equals(this.options.database().toString())
				&& connection.statement().startsWith(LogPoller.SELECT);
	}

	private static String originOf(String client) {
		return APPLICATION.matcher(client).replaceFirst("");
	}

	private record Poller(String node, long id, String origin) {

		boolean is(OpenConnection connection) {
			return this.id == connection.id() && this.node.equals(connection.node())
					&& isFrom(originOf(connection.client()));
		}

		/**
		 * The list cuts long names short.
		 */
		boolean isFrom(String other) {
			return other.startsWith(this.origin) || this.origin.startsWith(other);
		}

	}

}
