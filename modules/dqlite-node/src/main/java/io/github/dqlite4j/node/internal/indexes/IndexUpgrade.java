package io.github.dqlite4j.node.internal.indexes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the indexes of all databases checked when another version of SQLite may have
 * written to them: after an upgrade of this node or its move to another platform, and
 * after an old node has led. The check waits for a leader with the SQLite of this node. A
 * thread exists only while a check is due.
 */
public final class IndexUpgrade implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(IndexUpgrade.class);

	private static final Duration POLL = Duration.ofMillis(50);

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * Enough to check or index a large table.
	 */
	private static final Duration STATEMENT_TIMEOUT = Duration.ofMinutes(10);

	/**
	 * How long a start waits for an election, which may need nodes that start later.
	 */
	private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);

	private final long id;

	private final NodeEndpoint own;

	private final Path directory;

	private final Transport transport;

	private final CheckedVersion checked;

	private final BackgroundTask task = new BackgroundTask("dqlite-index-check");

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition changed = this.lock.newCondition();

	private State state = State.NOT_DUE;

	/**
	 * How often an old leader was seen. A check during which this changes does not count.
	 */
	private long oldLeaders;

	/**
	 * The leader that is known to have another SQLite; 0 for none.
	 */
	private long otherLeader;

	private @Nullable NodeSession session;

	private boolean closed;

	/**
	 * Create the upgrade of a running node.
	 * @param id the id of the node
	 * @param own how this process reaches the node
	 * @param directory its data directory
	 * @param engineVersion the version of its engine
	 * @param transport how other nodes are reached
	 */
	public IndexUpgrade(long id, NodeEndpoint own, Path directory, String engineVersion, Transport transport) {
		this.id = id;
		this.own = own;
		this.directory = directory;
		this.transport = transport;
		this.checked = new CheckedVersion(directory, engineVersion, EngineLoader.shared().platform());
	}

	/**
	 * Record that the node is new, and so has written nothing with another SQLite.
	 */
	public void skip() {
		this.checked.setCurrent(true);
	}

	/**
	 * Check the indexes if that is due, before the node is used. The check continues in
	 * the background if it takes too long, or has to wait for another leader.
	 * @param deadline when to stop waiting
	 */
	public void atStart(Deadline deadline) {
		Deadline election = deadline.earlier(Deadline.within(ELECTION_TIMEOUT));
		this.lock.lock();
		try {
			if (!this.checked.isCurrent()) {
				begin();
			}
			while (this.state == State.CHECKING && !deadline.isOver()
					|| this.state == State.AWAITING_ELECTION && !election.isOver()) {
				this.changed.await(POLL.toMillis(), TimeUnit.MILLISECONDS);
			}
			if (this.state != State.NOT_DUE) {
				logger.info("The dqlite node in {} checks the indexes in the background, when a node with {} leads",
						this.directory, this.checked);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Check the indexes when a leader with an old engine has been replaced.
	 * @param leader the id of that leader
	 */
	public void afterOldLeader(long leader) {
		this.lock.lock();
		try {
			if (!this.closed) {
				this.checked.setCurrent(false);
				this.oldLeaders++;
				this.otherLeader = leader;
				begin();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void begin() {
		if (this.state == State.NOT_DUE) {
			this.task.thread(this::run).start();
		}
		this.state = State.AWAITING_ELECTION;
	}

	private void run() {
		boolean warned = false;
		Duration pause = Duration.ZERO;
		while (awaitNextAttempt(pause)) {
			try {
				if (attempt()) {
					return;
				}
				pause = POLL;
			}
			catch (IOException | RuntimeException ex) {
				if (!warned && awaitNextAttempt(Duration.ZERO)) {
					logger.warn("The dqlite node in {} could not check the indexes and will try again: {}",
							this.directory, ex.toString());
					warned = true;
				}
				pause = PAUSE_AFTER_FAILURE;
			}
		}
	}

	/**
	 * Wait for a time.
	 * @return {@code false} if the node has stopped
	 */
	private boolean awaitNextAttempt(Duration pause) {
		this.lock.lock();
		try {
			long remaining = pause.toNanos();
			while (!this.closed && remaining > 0) {
				remaining = this.changed.awaitNanos(remaining);
			}
			return !this.closed;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Check the indexes, if the leader is suitable.
	 * @return whether no check is due any more
	 */
	private boolean attempt() throws IOException {
		Response.Leader leader = new NodeClient(this.own, ANSWER_TIMEOUT).leader();
		long oldLeadersBefore;
		this.lock.lock();
		try {
			if (!leader.isKnown()) {
				this.otherLeader = 0;
				this.state = State.AWAITING_ELECTION;
				return false;
			}
			if (leader.id() == this.otherLeader) {
				this.state = State.AWAITING_UPGRADED_LEADER;
				return false;
			}
			this.state = State.CHECKING;
			oldLeadersBefore = this.oldLeaders;
		}
		finally {
			this.lock.unlock();
		}
		return conclude(check(leader), leader, oldLeadersBefore);
	}

	private Outcome check(Response.Leader leader) throws IOException {
		NodeEndpoint endpoint = (leader.id() == this.id) ? this.own
				: this.transport.endpointOf(NodeAddress.parse(leader.address()));
		Set<DatabaseName> databases = RaftDirectory.allDatabases(this.directory);
		boolean sound = true;
		for (DatabaseName database : databases) {
			try (NodeSession opened = connect(endpoint)) {
				opened.open(database);
				List<String> version = opened.texts("SELECT sqlite_version()", Parameters.NONE);
				if (!this.checked.isOwn(version.get(0))) {
					return Outcome.OTHER_SQLITE;
				}
				sound &= new IndexRepair(opened, database).run();
			}
		}
		logger.info("Checked the indexes of {} databases with {}", databases.size(), this.checked);
		return sound ? Outcome.SOUND : Outcome.FAULTY;
	}

	private NodeSession connect(NodeEndpoint leader) throws IOException {
		NodeSession opened = new NodeSession(leader, STATEMENT_TIMEOUT);
		this.lock.lock();
		try {
			if (this.closed) {
				opened.close();
				throw new IOException("the node has stopped");
			}
			this.session = opened;
			return opened;
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean conclude(Outcome outcome, Response.Leader leader, long oldLeadersBefore) {
		this.lock.lock();
		try {
			if (outcome == Outcome.OTHER_SQLITE) {
				this.otherLeader = leader.id();
				return false;
			}
			if (this.closed || this.oldLeaders != oldLeadersBefore) {
				return false;
			}
			// a fault is reported again at each start, until it is mended
			this.checked.setCurrent(outcome == Outcome.SOUND);
			this.state = State.NOT_DUE;
			this.changed.signalAll();
			return true;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Interrupt the check. The next start repeats it.
	 */
	@Override
	public void close() {
		this.task.close();
		this.lock.lock();
		try {
			this.closed = true;
			this.changed.signalAll();
			if (this.session != null) {
				this.session.close();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private enum State {

		NOT_DUE, AWAITING_ELECTION, AWAITING_UPGRADED_LEADER, CHECKING

	}

	private enum Outcome {

		SOUND, FAULTY, OTHER_SQLITE

	}

}
