package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.protocol.NodeInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which members of a cluster respond. The roles do not tell: a dead voter keeps
 * its role unless another member can replace it. All members are asked at once and on
 * other threads, so that a silent one delays neither events nor meters.
 */
final class MemberProbe implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(MemberProbe.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final ClusterObserver cluster;

	private final ExecutorService executor = Executors.newCachedThreadPool((task) -> {
		Thread thread = new Thread(task, "dqlite-member-probe");
		thread.setDaemon(true);
		return thread;
	});

	private final AtomicBoolean asking = new AtomicBoolean();

	private volatile Set<Long> silent = Set.of();

	private volatile @Nullable List<NodeInfo> responding;

	MemberProbe(ClusterObserver cluster) {
		this.cluster = cluster;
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
	}

	private void round(List<NodeInfo> members) {
		try {
			// the timeout of a request does not cover the lookup of a host name
			List<Future<NodeInfo>> responses = this.executor.invokeAll(members.stream().map(this::question).toList(),
					TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
			List<NodeInfo> found = new ArrayList<>();
			Set<Long> missing = new HashSet<>();
			for (int i = 0; i < members.size(); i++) {
				NodeInfo member = members.get(i);
				String failure = failure(responses.get(i));
				if (failure == null) {
					found.add(member);
				}
				else {
					missing.add(member.id());
				}
				logChange(member, failure);
			}
			this.silent = missing;
			this.responding = List.copyOf(found);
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

	private Callable<NodeInfo> question(NodeInfo member) {
		return () -> {
			this.cluster.ping(member, TIMEOUT);
			return member;
		};
	}

	private static @Nullable String failure(Future<NodeInfo> response) throws InterruptedException {
		try {
			response.get();
			return null;
		}
		catch (CancellationException ex) {
			return "no response within " + TIMEOUT.toSeconds() + " s";
		}
		catch (ExecutionException ex) {
			Throwable cause = ex.getCause();
			return String.valueOf(((cause != null) ? cause : ex).getMessage());
		}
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
	 * Return the members that responded in the last complete round.
	 * @return the members, or {@code null} before the end of the first round
	 */
	@Nullable List<NodeInfo> responding() {
		return this.responding;
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

}
