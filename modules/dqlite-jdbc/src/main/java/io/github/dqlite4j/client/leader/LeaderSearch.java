package io.github.dqlite4j.client.leader;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.leader.internal.KnownCluster;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.RefusedNodeException;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.protocol.NodeInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches for the leader. All known nodes are asked in parallel, and again after a
 * growing, random pause on the same connection, until the leader is found. A slow node
 * does not delay the others.
 * <p>
 * If a node knows no leader, which is possible for nodes that do not vote, the members
 * that it lists are asked as well. The list may be outdated or wrong, but the leader must
 * confirm its leadership in any case.
 * <p>
 * The leader of another cluster than the known one is passed over, unless that cluster
 * has taken over the addresses of the known one.
 */
public final class LeaderSearch {

	private static final Logger logger = LoggerFactory.getLogger(LeaderSearch.class);

	private static final ExecutorService PROBES = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 5, TimeUnit.SECONDS,
			new SynchronousQueue<>(), LeaderSearch::newThread);

	private static final long FIRST_PAUSE_MILLIS = 5;

	private static final long MAX_PAUSE_MILLIS = 200;

	/**
	 * A pause is this part of the time that the search has taken, so that it adds little
	 * to a handover and to an election alike.
	 */
	private static final int PAUSE_PART = 8;

	/**
	 * The initial time to wait for a named leader. It is shorter than an election, after
	 * which another node is named.
	 */
	private static final Duration PATIENCE = Duration.ofMillis(500);

	/**
	 * The maximum time to wait for a named leader. The time grows whenever it was too
	 * short.
	 */
	private static final Duration MAX_PATIENCE = Duration.ofMinutes(1);

	/**
	 * The maximum number of listed members to ask, because a node can list any number.
	 */
	private static final int MAX_LISTED = 64;

	private final LeaderProbe probe;

	private final KnownCluster known;

	private final ClusterSurvey survey;

	private final SearchConnections connections;

	private final Map<NodeAddress, Candidate> candidates = new LinkedHashMap<>();

	private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

	private final Map<String, String> reasons = new ConcurrentHashMap<>();

	private long start;

	private volatile boolean finished;

	/**
	 * Create a search.
	 * @param probe asks the nodes
	 */
	public LeaderSearch(LeaderProbe probe) {
		this.probe = probe;
		this.known = probe.cluster();
		this.survey = new ClusterSurvey(this.known.configured());
		this.connections = probe.newConnections();
	}

	private static Thread newThread(Runnable task) {
		Thread thread = new Thread(task, "dqlite-leader-probe");
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Run a task in a daemon thread.
	 * @param task the task
	 */
	public static void inBackground(Runnable task) {
		PROBES.execute(task);
	}

	/**
	 * Ask the likely leader before the search is {@linkplain #run run}. The attempt goes
	 * on after its head start, because a TLS handshake that is slow for lack of CPU time
	 * would be no faster if it began again. The caller must {@link #finish()} the search.
	 * @param node the node
	 * @param headStart how long to wait, even if the thread is interrupted
	 * @param deadline when to give up the attempt
	 * @return a connection to the leader, or {@code null} if there is none yet
	 */
	public @Nullable NodeConnection askFirst(NodeAddress node, Duration headStart, Deadline deadline) {
		Candidate candidate = new Candidate();
		this.candidates.put(node, candidate);
		askIfDue(node, candidate, deadline);
		Deadline end = deadline.earlier(Deadline.after(headStart));
		boolean interrupted = false;
		try {
			while (true) {
				try {
					return takeFirst(this.answers.poll(end.remainingMillis(), TimeUnit.MILLISECONDS));
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/**
	 * Return the connection that {@link #askFirst} has made after its head start, if any.
	 */
	public @Nullable NodeConnection pollFirst() {
		return takeFirst(this.answers.poll());
	}

	private @Nullable NodeConnection takeFirst(@Nullable Answer answer) {
		if (answer == null) {
			return null;
		}
		if (answer.failure() != null) {
			logger.debug("Can't use the last leader {}: {}", answer.node(), describe(answer.failure()));
		}
		this.candidates.remove(answer.node());
		return answer.connection();
	}

	/**
	 * Close the connections that were not returned, including those that are still being
	 * made.
	 */
	public void finish() {
		this.finished = true;
		this.connections.close();
		closeAnswers();
	}

	/**
	 * Return the last failure of each node so far. Any thread may call this.
	 */
	public Map<String, String> reasons() {
		return Map.copyOf(this.reasons);
	}

	/**
	 * Search for the leader.
	 * @param deadline when to give up
	 * @return a connection to the leader
	 * @throws NoLeaderException if none was found in time, if all failures are permanent,
	 * or if the thread was interrupted
	 */
	public NodeConnection run(Deadline deadline) throws NoLeaderException {
		Collection<NodeAddress> nodes = this.known.nodes();
		this.start = System.nanoTime();
		nodes.forEach((node) -> this.candidates.putIfAbsent(node, new Candidate()));
		try {
			while (!deadline.isOver()) {
				this.candidates.forEach((node, candidate) -> askIfDue(node, candidate, deadline));
				Answer answer = this.answers.poll(Math.min(pauseMillis() / 2, deadline.remainingMillis()),
						TimeUnit.MILLISECONDS);
				if (answer != null && answer.connection() != null
						&& acceptOrClose(answer.node(), answer.connection(), deadline)) {
					return answer.connection();
				}
				if (answer != null && answer.failure() != null) {
					recordFailure(answer.node(), answer.failure(), answer.waited());
					addMembers(answer.node(), answer.failure(), nodes.size() + MAX_LISTED);
					if (answer.failure() instanceof OtherClusterException other) {
						acceptIfReplacement(other);
					}
					if (this.candidates.values().stream().allMatch((candidate) -> candidate.failedPermanently)) {
						throw NoLeaderException.permanent(this.reasons);
					}
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			this.reasons.put("This client", "the thread was interrupted");
		}
		finally {
			finish();
		}
		this.candidates.forEach((node, candidate) -> {
			if (candidate.asking) {
				this.reasons.putIfAbsent(node.toString(), "has not answered yet");
			}
		});
		throw new NoLeaderException(elapsedMillis(), this.reasons);
	}

	/**
	 * Decide on a leader. The probe could not if the client did not know its cluster yet.
	 */
	private boolean acceptOrClose(NodeAddress node, NodeConnection leader, Deadline deadline)
			throws NoLeaderException, InterruptedException {
		ClusterIdentity found = ClusterIdentity.of(leader.identity());
		if (found == null) {
			return true;
		}
		boolean accepted = false;
		try {
			if (this.known.isUndecided()) {
				this.known.accept(this.survey.conclude(found, deadline));
			}
			accepted = this.known.accept(found);
			return accepted;
		}
		finally {
			if (!accepted) {
				leader.close();
				this.connections.giveBack(leader);
				recordFailure(node, new IOException("belongs to another cluster (" + found + ")"), Duration.ZERO);
			}
		}
	}

	private long elapsedMillis() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.start);
	}

	private long pauseMillis() {
		return Math.max(FIRST_PAUSE_MILLIS, Math.min(elapsedMillis() / PAUSE_PART, MAX_PAUSE_MILLIS));
	}

	private void askIfDue(NodeAddress node, Candidate candidate, Deadline deadline) {
		if (candidate.asking || candidate.dueAt - System.nanoTime() > 0) {
			return;
		}
		candidate.asking = true;
		Duration wait = candidate.patience;
		inBackground(() -> {
			this.answers.add(ask(node, wait, deadline));
			if (this.finished) {
				closeAnswers();
			}
		});
	}

	private Answer ask(NodeAddress node, Duration wait, Deadline deadline) {
		long start = System.nanoTime();
		try {
			return new Answer(node,
					this.probe.connectIfLeader(node, wait, deadline, this.connections, this.survey::answered), null,
					Duration.ZERO);
		}
		catch (IOException ex) {
			this.survey.asked(node);
			return new Answer(node, null, ex, Duration.ofNanos(System.nanoTime() - start));
		}
	}

	/**
	 * Record a failure. A timeout caused by the end of the search does not replace a more
	 * specific reason.
	 */
	private void recordFailure(NodeAddress node, IOException failure, Duration waited) {
		Candidate candidate = this.candidates.get(node);
		candidate.asking = false;
		candidate.otherCluster = (failure instanceof OtherClusterException other) ? other : null;
		long half = pauseMillis() / 2;
		candidate.dueAt = System.nanoTime()
				+ TimeUnit.MILLISECONDS.toNanos(half + ThreadLocalRandom.current().nextLong(half + 1));
		if (waited.compareTo(candidate.patience.dividedBy(2)) >= 0 && candidate.patience.compareTo(MAX_PATIENCE) < 0) {
			candidate.patience = candidate.patience.multipliedBy(2);
		}
		if (!isTimeout(failure) || waited.compareTo(PATIENCE) >= 0 || !this.reasons.containsKey(node.toString())) {
			candidate.failedPermanently = failure instanceof TlsException || failure instanceof RefusedNodeException;
			this.reasons.put(node.toString(), describe(failure));
		}
	}

	private void acceptIfReplacement(OtherClusterException other) {
		boolean isNew = !Objects.equals(this.known.identity(), other.identity())
				|| !this.known.members().equals(other.members());
		if (isNew && hasReplacedKnownCluster(other)) {
			logger.warn(
					"The nodes {} now belong to another dqlite cluster, which is used from now on. Its members are"
							+ " {}, those of the previous one were {}",
					this.known.configured(), other.members(), this.known.members());
			this.known.expect(other.identity(), other.members());
		}
	}

	/**
	 * A cluster with an identity is only given up if no address is left at which it could
	 * return. Without one, more than half of the configured nodes decide.
	 */
	private boolean hasReplacedKnownCluster(OtherClusterException other) {
		if (this.known.identity() != null) {
			return this.known.nodes().stream().allMatch((node) -> belongsTo(other, node));
		}
		List<NodeAddress> configured = this.known.configured();
		return 2 * configured.stream().filter((node) -> belongsTo(other, node)).count() > configured.size();
	}

	private boolean belongsTo(OtherClusterException cluster, NodeAddress node) {
		Candidate candidate = this.candidates.get(node);
		OtherClusterException answer = (candidate != null) ? candidate.otherCluster : null;
		return cluster.hasMember(node) || (answer != null && answer.isSameCluster(cluster));
	}

	private static boolean isTimeout(IOException failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SocketTimeoutException) {
				return true;
			}
		}
		return false;
	}

	private static String describe(Exception ex) {
		if (ex instanceof UnknownHostException) {
			// its message is often just the name
			return "unknown host " + ex.getMessage();
		}
		return (ex.getMessage() != null) ? ex.getMessage() : ex.toString();
	}

	private void addMembers(NodeAddress informant, IOException failure, int most) {
		if (failure instanceof LeaderUnknownException unknown) {
			for (NodeInfo member : unknown.members()) {
				try {
					if (this.candidates.size() < most) {
						this.candidates.putIfAbsent(NodeAddress.parse(member.address()), new Candidate());
					}
				}
				catch (IllegalArgumentException ex) {
					this.reasons.put(informant + " lists a member with an invalid address", describe(ex));
				}
			}
		}
	}

	private void closeAnswers() {
		for (Answer late = this.answers.poll(); late != null; late = this.answers.poll()) {
			if (late.connection() != null) {
				late.connection().close();
			}
		}
	}

	/**
	 * A node that is asked repeatedly.
	 */
	private static final class Candidate {

		private Duration patience = PATIENCE;

		private long dueAt = System.nanoTime();

		private boolean asking;

		/**
		 * Whether a retry would not help.
		 */
		private boolean failedPermanently;

		/**
		 * The last answer, if it has led to another cluster.
		 */
		private @Nullable OtherClusterException otherCluster;

	}

	/**
	 * The result of asking a node.
	 *
	 * @param node the node
	 * @param connection the connection to the leader, or {@code null}
	 * @param failure the failure, or {@code null}
	 * @param waited the time until the failure
	 */
	private record Answer(NodeAddress node, @Nullable NodeConnection connection, @Nullable IOException failure,
			Duration waited) {
	}

}
