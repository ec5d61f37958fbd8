package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.ClusterFile.Content;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the identity of a node's cluster in its three places: the data directory, the
 * engine, which tells and compares it, and a replicated row. The row lets the members of
 * a cluster that has no identity agree on one, whichever of them leads.
 */
public final class OwnCluster {

	private static final Logger logger = LoggerFactory.getLogger(OwnCluster.class);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

	private static final String TABLE = "CREATE TABLE IF NOT EXISTS identity"
			+ " (one INTEGER PRIMARY KEY, value INTEGER NOT NULL, predecessor INTEGER NOT NULL)";

	private final ClusterFile file;

	private final Consumer<@Nullable ClusterIdentity> engine;

	private volatile @Nullable Content content;

	/**
	 * Read the cluster of a node.
	 * @param file its file
	 * @param engine is told when the node has learnt its cluster, or that it has no
	 * identity
	 */
	public OwnCluster(ClusterFile file, Consumer<@Nullable ClusterIdentity> engine) {
		this.file = file;
		this.engine = engine;
		this.content = file.read();
	}

	/**
	 * Return the identity.
	 * @return the identity, or {@code null} if the node knows none yet
	 */
	public @Nullable ClusterIdentity identity() {
		Content known = this.content;
		return (known != null) ? known.identity() : null;
	}

	/**
	 * Take the identity that the own leader has told, unless the node has one.
	 * @param told the identity, or {@code null} if the leader has none
	 */
	public void learn(@Nullable ClusterIdentity told) {
		if (this.content == null) {
			if (told != null) {
				store(told);
			}
			this.engine.accept(told);
		}
	}

	/**
	 * Replicate the identity if the node leads and that is still to do. A node without an
	 * identity takes the replicated one, or else a new one. After a failure, call this
	 * again.
	 * @param id the id of the node
	 * @param own the node
	 */
	public void replicate(long id, NodeEndpoint own) {
		Content known = this.content;
		if (known != null && known.replicated()) {
			return;
		}
		try (NodeSession session = new NodeSession(own, ANSWER_TIMEOUT)) {
			if (session.ask(Request.leader(), Response.Leader.class).id() == id) {
				ClusterIdentity agreed = (known != null) ? insert(session, known.identity(), true)
						: insert(session, ClusterIdentity.random(null), false);
				store(agreed);
				this.engine.accept(agreed);
			}
		}
		catch (IOException ex) {
			logger.debug("The dqlite node at {} has not replicated the identity of its cluster: {}", own,
					ex.getMessage());
		}
	}

	/**
	 * Insert the identity.
	 * @param isNew whether the cluster has just been founded or recovered. A founder then
	 * also commits the log format with which it has begun, and a node that is alone
	 * switches to its newest one
	 */
	private static ClusterIdentity insert(NodeSession session, ClusterIdentity proposed, boolean isNew)
			throws IOException {
		session.ask(Request.openClusterDatabase(), Response.Empty.class);
		session.ask(Request.execute("BEGIN IMMEDIATE", Parameters.NONE), Response.Result.class);
		session.ask(Request.execute(TABLE, Parameters.NONE), Response.Result.class);
		session.ask(Request.execute("INSERT OR " + (isNew ? "REPLACE" : "IGNORE") + " INTO identity VALUES (1, ?, ?)",
				Parameters.of(proposed.value(), proposed.predecessor())), Response.Result.class);
		if (isNew) {
			LogFormat format = session.logFormat();
			boolean isAlone = session.ask(Request.members(), Response.Members.class).nodes().size() == 1;
			setLogFormat(session, isAlone ? format.newest() : format.current());
		}
		session.ask(Request.execute("COMMIT", Parameters.NONE), Response.Result.class);
		RowBatch row = session.ask(Request.query("SELECT value, predecessor FROM identity", Parameters.NONE),
				RowBatch.class);
		if (!row.next()) {
			throw new IOException("the committed row is missing");
		}
		return new ClusterIdentity(row.getLong(0), row.getLong(1));
	}

	/**
	 * Set the format of the log, which is on once the transaction has committed.
	 * @param session a session in a transaction on the database of the cluster
	 */
	public static void setLogFormat(NodeSession session, long format) throws IOException {
		session.ask(Request.execute("PRAGMA user_version = " + format, Parameters.NONE), Response.Result.class);
	}

	private void store(ClusterIdentity identity) {
		if (this.content == null) {
			logger.info("The cluster of this dqlite node has the identity {}", identity);
		}
		Content stored = new Content(identity, true);
		this.file.writeOrRepeat(stored);
		this.content = stored;
	}

}
