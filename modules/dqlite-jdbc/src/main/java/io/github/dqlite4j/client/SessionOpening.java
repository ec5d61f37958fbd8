package io.github.dqlite4j.client;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

import io.github.dqlite4j.client.internal.SessionIdentity;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first exchange of a session. It introduces the client, opens the database, warms up
 * the connection, prepares the {@link SchemaCheck} and rejects engines that are too old,
 * all in one round trip. A second one names the session for its receipts.
 */
final class SessionOpening {

	private static final Logger logger = LoggerFactory.getLogger(Session.class);

	/**
	 * Makes the server enlarge its response buffer. Before that, a result with many
	 * columns can overflow the buffer and crash the server.
	 */
	private static final String WARM_UP = "SELECT zeroblob(8192)";

	/**
	 * Detects the version of the engine, which the protocol does not contain. Engines
	 * since 1.18.2 reject this statement, older ones run it.
	 */
	private static final String PROBE = "PRAGMA busy_timeout";

	/**
	 * The error code of that rejection. Other failures, such as a loss of leadership, do
	 * not depend on the version.
	 */
	private static final int NOT_AUTHORIZED = 23;

	private static final int ERROR = 1;

	/**
	 * A bit in the answer to the introduction.
	 */
	private static final long SHARED_COMMIT = 1;

	/**
	 * The bits for the SQL functions. Translated statements need both.
	 */
	private static final long FUNCTIONS = 2 | 16;

	/**
	 * The bit for reservations of the write lock.
	 */
	private static final long RESERVATIONS = 4;

	/**
	 * The bit for receipts of commits.
	 */
	private static final long RECEIPTS = 8;

	/**
	 * The bit for row locks.
	 */
	private static final long ROW_LOCKS = 32;

	/**
	 * The bit for a node that gives no ID twice.
	 */
	private static final long GIVEN_IDS = 64;

	/**
	 * The bit for a node that has the functions in Java, and runs ours from a schema.
	 */
	private static final long FORMS = 128;

	/**
	 * The bit for a cluster in which every member has that.
	 */
	static final long FORMS_EVERYWHERE = 256;

	private static final SecureRandom random = new SecureRandom();

	private SessionOpening() {
	}

	/**
	 * Open a session on a connection to the leader, and tell the cluster what its node
	 * has said.
	 */
	static Session openSession(Cluster cluster, NodeConnection connection, Deadline deadline)
			throws IOException, EngineException {
		connection.interruptible(true);
		Introduction introduction = Introduction.of(cluster.options(), connection.localAddress());
		Outcome opened = open(connection, cluster.options().database(), introduction, deadline);
		cluster.learn(opened.members());
		connection.interruptible(false);
		logger.debug("Opened the database {} at {}", cluster.options().database(), connection.address());
		cluster.writeQueue().allowOvertaking(connection.isBundledEngine());
		cluster.writeQueue().waitAtNode(opened.sharesCommits());
		cluster.writeQueue().offerRowLocks(opened.hasRowLocks());
		connection.observeBy(cluster.leaderWatch());
		return new Session(cluster, connection, introduction, opened);
	}

	/**
	 * Open the database of a connection.
	 * @param connection the connection to the leader
	 * @param database the name of the database
	 * @param introduction who the client is
	 * @param deadline when to give up
	 * @return what the node has told
	 * @throws EngineException if the engine rejects a request, or is too old for this
	 * driver
	 * @throws IOException if the exchange was interrupted
	 */
	static Outcome open(NodeConnection connection, DatabaseName database, Introduction introduction, Deadline deadline)
			throws IOException, EngineException {
		connection
			.append(List.of(introduction.request(), Request.open(database), Request.query(WARM_UP, Parameters.NONE),
					SchemaCheck.prepare(), Request.query(PROBE, Parameters.NONE), Request.members()));
		connection.send(deadline);
		// other engines reject the introduction and go on
		long offered = 0;
		if (receive(connection, deadline) instanceof Response.Empty features) {
			connection.markBundledEngine();
			offered = features.padding();
		}
		Response opened = receive(connection, deadline);
		Response warmedUp = receive(connection, deadline);
		Response prepared = receive(connection, deadline);
		Response probed = receive(connection, deadline);
		Response listed = receive(connection, deadline);
		for (Response response : List.of(opened, warmedUp, prepared, probed, listed)) {
			if (response instanceof Response.Failure failure
					&& (response != probed || failure.code() != NOT_AUTHORIZED)) {
				throw new EngineException(failure);
			}
		}
		if (!(probed instanceof Response.Failure)) {
			throw new EngineException(new Response.Failure(ERROR,
					"it runs a version of dqlite before 1.18.3, which can lose data or stop after a change of leader."
							+ " Upgrade the nodes"));
		}
		long id = ((offered & RECEIPTS) != 0) ? random.nextLong(1, Long.MAX_VALUE) : 0;
		if (id != 0) {
			connection.expectAppliedIndex();
			connection.append(Request.session(id));
			connection.send(deadline);
		}
		SessionIdentity identity = (id != 0 && connection.receive(deadline) instanceof RowBatch named)
				? SessionIdentity.read(id, named) : null;
		return new Outcome((listed instanceof Response.Members members) ? members.nodes() : List.of(),
				(offered & SHARED_COMMIT) != 0, (offered & FUNCTIONS) == FUNCTIONS, (offered & RESERVATIONS) != 0,
				(offered & ROW_LOCKS) != 0, (offered & GIVEN_IDS) != 0, (offered & FORMS) != 0,
				(offered & FORMS_EVERYWHERE) != 0, identity);
	}

	/**
	 * Receive a response. Rows are discarded.
	 */
	private static Response receive(NodeConnection connection, Deadline deadline) throws IOException {
		Response response = connection.receive(deadline);
		while (response instanceof RowBatch batch && !batch.endsResult()) {
			response = connection.receiveFollowing(batch, deadline);
		}
		return response;
	}

	/**
	 * What a node has told a new session.
	 *
	 * @param members the members of the cluster
	 * @param sharesCommits whether it commits the transactions of its clients together
	 * @param hasFunctions whether it has the functions of translated statements, and
	 * checks the version of their schema
	 * @param reservesLock whether it can reserve the write lock for inner transactions
	 * @param hasRowLocks whether it can park transactions
	 * @param knowsGivenIds whether it remembers the IDs that it has given
	 * @param hasForms whether it has the functions in Java, and runs ours from a schema
	 * @param allHaveForms whether it knows that of every member
	 * @param identity the identity of the session, if its commits get receipts
	 */
	record Outcome(List<NodeInfo> members, boolean sharesCommits, boolean hasFunctions, boolean reservesLock,
			boolean hasRowLocks, boolean knowsGivenIds, boolean hasForms, boolean allHaveForms,
			@Nullable SessionIdentity identity) {
	}

}
