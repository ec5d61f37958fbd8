package io.github.dqlite4j.spring.internal.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.github.dqlite4j.client.internal.ClusterCondition;
import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.internal.MemberState;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which members of a cluster respond, and what they report. The roles do not
 * tell: a dead voter keeps its role unless another member can replace it. All members are
 * asked at once and on other threads, so that a silent one delays neither events nor
 * meters.
 */
final class MemberProbe implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(MemberProbe.class);

	private final ClusterObserver cluster;

	private final Consumer<ProbeResult> listener;

	private final ExecutorService executor = Executors.newCachedThreadPool((task) -> {
		Thread thread = new Thread(task, "dqlite-member-probe");
		thread.setDaemon(true);
		return thread;
	});

	private final AtomicBoolean asking = new AtomicBoolean();

	private volatile Set<Long> silent = Set.of();

	private volatile @Nullable ProbeResult result;

	private volatile long committedBefore;

	private volatile boolean hadThreeVoters;

	MemberProbe(ClusterObserver cluster, Consumer<ProbeResult> listener) {
		this.cluster = cluster;
		this.listener = listener;
	}

	/**
	 * Begin to ask the members, unless the previous round is still under way.
	 */
	void ask(List<NodeInfo> members) {
		if (members.isEmpty() || !this.asking.compareAndSet(false, true)) {
			return;
		}
		try {
			this.executor.execute(() -> round(members));
		}
		catch (RejectedExecutionException ex) {
			logger.debug("The cluster monitor has stopped", ex);
		}
		catch (OutOfMemoryError ex) {
			// no thread has begun the round, so none will end it
			this.asking.set(false);
			throw ex;
		}
	}

	private void round(List<NodeInfo> members) {
		try {
			Duration timeout = this.cluster.patience();
			// the timeout of a request does not cover the lookup of a host name
			Deadline deadline = Deadline.after(timeout);
			Future<Optional<LeaderReport>> leader = this.executor.submit(() -> this.cluster.leaderReport(timeout));
			List<Future<Optional<NodeReport>>> responses = this.executor
				.invokeAll(members.stream().map(this::question).toList(), timeout.toMillis(), TimeUnit.MILLISECONDS);
			Map<Long, NodeReport> reports = new HashMap<>();
			List<NodeInfo> found = new ArrayList<>();
			Set<Long> missing = new HashSet<>();
			for (int i = 0; i < members.size(); i++) {
				NodeInfo member = members.get(i);
				String failure = failure(responses.get(i), (report) -> reports.put(member.id(), report));
				if (failure == null) {
					found.add(member);
				}
				else {
					missing.add(member.id());
				}
				logChange(member, failure);
			}
			this.silent = missing;
			LeaderReport led = await(leader, deadline);
			if (led != null) {
				// the address that the leader advertises may be hidden from this instance
				reports.put(led.id(), led.status());
			}
			ProbeResult next = new ProbeResult(List.copyOf(found), totals(reports),
					(led != null) ? progress(led, members) : null, condition(members, reports, missing, led),
					(led != null) ? led.connections() : List.of());
			logChange(next.condition());
			this.result = next;
			this.listener.accept(next);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (RejectedExecutionException ex) {
			logger.debug("The cluster monitor has stopped", ex);
		}
		finally {
			this.asking.set(false);
		}
	}

	private Callable<Optional<NodeReport>> question(NodeInfo member) {
		return () -> this.cluster.status(NodeAddress.parse(member.address()), this.cluster.patience());
	}

	private @Nullable String failure(Future<Optional<NodeReport>> response, Consumer<NodeReport> reports)
			throws InterruptedException {
		try {
			Optional<NodeReport> report = response.get();
			report.ifPresent(reports);
			return (report.isPresent() && report.get().raft() == NodeReport.Raft.STOPPED) ? "its Raft has stopped"
					: null;
		}
		catch (CancellationException ex) {
			return "no response within " + this.cluster.patience().toSeconds() + " s";
		}
		catch (ExecutionException ex) {
			Throwable cause = ex.getCause();
			return String.valueOf(((cause != null) ? cause : ex).getMessage());
		}
	}

	private static @Nullable LeaderReport await(Future<Optional<LeaderReport>> response, Deadline deadline)
			throws InterruptedException {
		try {
			return response.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS).orElse(null);
		}
		catch (ExecutionException | TimeoutException ex) {
			response.cancel(true);
			logger.debug("The leader did not report its status", ex);
			return null;
		}
	}

	private ClusterCondition condition(List<NodeInfo> members, Map<Long, NodeReport> reports, Set<Long> missing,
			@Nullable LeaderReport leader) {
		// in this round, the leader may have answered long after a member
		long committedNow = (leader != null) ? leader.status().committed() : 0;
		long committed = Math.min(this.committedBefore, committedNow);
		this.committedBefore = committedNow;
		Map<NodeInfo, MemberState> states = new LinkedHashMap<>();
		Map<String, MemberState> byAddress = new LinkedHashMap<>();
		Map<NodeInfo, Optional<LogFormat>> formats = new LinkedHashMap<>();
		Map<String, NodeReport> reported = new HashMap<>();
		for (NodeInfo member : members) {
			NodeReport report = reports.get(member.id());
			if (report != null) {
				reported.put(member.address(), report);
			}
			MemberState state = (report == null && missing.contains(member.id())) ? MemberState.GONE
					: MemberState.of(MemberState.dueRole(member.role(), members), report, committed);
			states.put(member, state);
			byAddress.put(member.address(), state);
			formats.put(member, Optional.ofNullable(LogFormat.of(state, report)));
		}
		if (members.stream().filter((member) -> member.role() == NodeRole.VOTER).count() >= 3) {
			this.hadThreeVoters = true;
		}
		return new ClusterCondition(Collections.unmodifiableMap(byAddress),
				MemberState.warning(states, this.hadThreeVoters), LogFormat.waiting(formats), Map.copyOf(reported));
	}

	private void logChange(ClusterCondition condition) {
		ProbeResult previous = this.result;
		String before = (previous != null) ? previous.condition().warning() : null;
		String warning = condition.warning();
		if (warning != null && !warning.equals(before)) {
			logger.warn(warning);
		}
		else if (warning == null && before != null) {
			logger.info("The dqlite cluster no longer lacks a voter");
		}
	}

	private LockTotals totals(Map<Long, NodeReport> reports) {
		ProbeResult previous = this.result;
		LockTotals totals = (previous != null) ? previous.locks() : LockTotals.NONE;
		for (Map.Entry<Long, NodeReport> report : reports.entrySet()) {
			totals = totals.with(report.getKey(), report.getValue().locks());
		}
		return totals;
	}

	private ProbeResult.Progress progress(LeaderReport leader, List<NodeInfo> members) {
		Map<String, Long> lag = new HashMap<>();
		for (NodeInfo member : members) {
			Long entries = (member.id() == leader.id()) ? Long.valueOf(0) : leader.status().lag().get(member.id());
			if (entries != null) {
				lag.put(member.address(), entries);
			}
		}
		return new ProbeResult.Progress(lag, leader.status().stalled(),
				leader.writerOf(this.cluster.options().database())
					.map(OpenConnection::blockingAge)
					.orElse(Duration.ZERO),
				leader.status().data(), this.cluster.options().database());
	}

	private void logChange(NodeInfo member, @Nullable String failure) {
		boolean wasSilent = this.silent.contains(member.id());
		if (failure != null && !wasSilent) {
			logger.info("The dqlite node at {} does not respond: {}", member.address(), failure);
		}
		else if (failure == null && wasSilent) {
			logger.info("The dqlite node at {} responds again", member.address());
		}
	}

	/**
	 * Return the result of the last complete round.
	 * @return the result, or {@code null} before the end of the first round
	 */
	@Nullable ProbeResult result() {
		return this.result;
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

}
