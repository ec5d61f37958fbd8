package io.github.dqlite4j.client;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.client.leader.LeaderProbe;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a node that does not respond is no longer the leader: it may be paused or
 * disconnected while the others have elected a new leader. While an exchange waits for a
 * response, the voters are asked for the leader. If more than half of them name another
 * node, the connection to the old one is closed.
 * <p>
 * If a node is only slow, the other voters still name it as the leader, and the exchange
 * continues.
 */
public final class LeaderWatch implements NodeConnection.Observer {

	private static final Logger logger = LoggerFactory.getLogger(LeaderWatch.class);

	private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(400);

	private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * How long to ask at short intervals. Elections end within this time or take much
	 * longer.
	 */
	private static final long SHORT_INTERVALS_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final Cluster cluster;

	private final LeaderProbe probe;

	private final ProgressWatch progress;

	private final PauseWatch pauses;

	private final RepeatedQuestion<Response.Leader> whoLeads;

	private final AtomicBoolean asking = new AtomicBoolean();

	private volatile long askAgainAt = System.nanoTime();

	private volatile @Nullable Verdict verdict;

	LeaderWatch(Cluster cluster, LeaderProbe probe) {
		this.cluster = cluster;
		this.probe = probe;
		this.progress = new ProgressWatch(cluster);
		this.pauses = new PauseWatch(cluster);
		this.whoLeads = new RepeatedQuestion<>(cluster.connector(), cluster.options().connectTimeout(),
				(voter, deadline) -> voter.exchange(Request.leader(), Response.Leader.class, deadline));
	}

	@Override
	public void connectionBroke(NodeAddress node) {
		this.cluster.suspect(node);
	}

	@Override
	public void idleWhileWriting(NodeConnection connection, long now) {
		this.pauses.idle(connection, now);
	}

	@Override
	public void awaitingResponse(NodeConnection connection, long since, long now) {
		this.cluster.lockWatch().awaitingResponse(connection, since, now);
		this.progress.reportLongWrite(connection, now);
		if (now - since < SILENCE_NANOS) {
			return;
		}
		this.progress.awaitingResponse(connection);
		Verdict known = this.verdict;
		if (known != null && known.askedAt() - since > 0 && known.leader().id() != connection.identity().id()) {
			connection.giveUp(since, "there was no response, and " + known.leader().address() + " is now the leader");
			return;
		}
		List<NodeAddress> voters = this.cluster.voters();
		if (voters.size() > 1 && now - this.askAgainAt >= 0 && this.asking.compareAndSet(false, true)) {
			this.askAgainAt = now + ((now - since < SHORT_INTERVALS_NANOS) ? INTERVAL_NANOS : MAX_INTERVAL_NANOS);
			LeaderSearch.inBackground(() -> ask(voters));
		}
	}

	private void ask(List<NodeAddress> voters) {
		try {
			long askedAt = System.nanoTime();
			Response.Leader leader = majority(voters, this.whoLeads::ask, Deadline.after(ANSWER_TIMEOUT));
			if (leader != null) {
				// record it first, so that the next session connects to the new leader
				this.cluster.leaderNamed(leader);
				this.verdict = new Verdict(leader, askedAt);
			}
		}
		finally {
			this.asking.set(false);
		}
	}

	/**
	 * Ask all voters at once for the leader. Those that do not respond in time still
	 * count as voters. The method returns as soon as the missing responses can't change
	 * the result, because the voters have to be asked again soon during an election.
	 * <p>
	 * Each voter forgets the old leader when it votes for a new one. A leader that more
	 * than half of them name had therefore not been replaced when this method was called,
	 * and has all writes that were acknowledged until then.
	 * @return the leader, or {@code null} if no node is named by more than half of the
	 * voters
	 */
	Response.@Nullable Leader majority(List<NodeAddress> voters, Deadline deadline) {
		return majority(voters, this.probe::whoLeads, deadline);
	}

	private static Response.@Nullable Leader majority(List<NodeAddress> voters, Question question, Deadline deadline) {
		BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
		for (NodeAddress voter : voters) {
			LeaderSearch.inBackground(() -> answers.add(new Answer(ask(voter, question, deadline))));
		}
		Map<Long, Integer> votes = new HashMap<>();
		int most = 0;
		for (int left = voters.size(); 2 * (most + left) > voters.size(); left--) {
			Answer answer = next(answers, deadline);
			if (answer == null) {
				return null;
			}
			Response.Leader leader = answer.leader();
			if (leader != null && leader.isKnown()) {
				most = Math.max(most, votes.merge(leader.id(), 1, Integer::sum));
				if (2 * most > voters.size()) {
					return leader;
				}
			}
		}
		return null;
	}

	private static @Nullable Answer next(BlockingQueue<Answer> answers, Deadline deadline) {
		try {
			return answers.poll(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
	}

	private static Response.@Nullable Leader ask(NodeAddress voter, Question question, Deadline deadline) {
		try {
			return question.whoLeads(voter, deadline);
		}
		catch (IOException ex) {
			logger.debug("Voter {} can't name the leader: {}", voter, ex.getMessage());
			return null;
		}
	}

	private interface Question {

		Response.Leader whoLeads(NodeAddress voter, Deadline deadline) throws IOException;

	}

	private record Answer(Response.@Nullable Leader leader) {

	}

	/**
	 * The leader according to the voters.
	 *
	 * @param leader the leader
	 * @param askedAt when they were asked, as {@link System#nanoTime()}
	 */
	private record Verdict(Response.Leader leader, long askedAt) {

	}

}
