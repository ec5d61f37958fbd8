package io.github.dqlite4j.client;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Frame;
import io.github.dqlite4j.protocol.FrameHead;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * Copies database files from the leader, in constant memory. The copy contains every
 * transaction that was acknowledged before {@link #open} was called, and no partial ones:
 * the leader applies its whole log first, and copies the files between two transactions.
 * This requires that more than half of the voters confirm the leader.
 * <p>
 * Not thread-safe, except for {@link #close()}.
 */
public final class DatabaseDump implements Closeable {

	private static final int NO_SUCH_DATABASE = 1002;

	private static final int UNKNOWN_REQUEST = 1005;

	private static final int BUFFER_SIZE = 64 * 1024;

	private static final int FAILURE = 0;

	private static final int FILES = 9;

	private final NodeConnection connection;

	private final Duration readTimeout;

	private DatabaseDump(NodeConnection connection, Duration readTimeout) {
		this.connection = connection;
		this.readTimeout = readTimeout;
	}

	/**
	 * Connect to the leader. If leadership is lost or not confirmed, search again.
	 * @param cluster the cluster; the read timeout of its options limits how long to wait
	 * for data
	 * @param requireConfirmation whether more than half of the voters must confirm the
	 * leader; they must be reachable at their advertised addresses
	 * @param deadline when to give up; the leader timeout of the options also applies
	 * @return the connection
	 * @throws io.github.dqlite4j.client.leader.NoLeaderException if no leader is found in
	 * time
	 * @throws IOException if the leader can't be used or is not confirmed in time
	 */
	public static DatabaseDump open(Cluster cluster, boolean requireConfirmation, Deadline deadline)
			throws IOException {
		return cluster.openAtLeader(deadline, (connection, end) -> {
			// makes a newly elected leader apply its whole log
			List<NodeInfo> members = SessionOpening
				.open(connection, cluster.options().database(),
						Introduction.of(cluster.options(), connection.localAddress()), end)
				.members();
			if (requireConfirmation) {
				cluster.learn(members);
				Response.Leader confirmed = cluster.leaderWatch().majority(cluster.voters(), end);
				if (confirmed == null || confirmed.id() != connection.identity().id()) {
					throw new IOException("The node " + connection.address()
							+ " claims to be the leader, but not more than half"
							+ " of the voters confirm it: check that they can be reached at " + cluster.voters());
				}
			}
			return new DatabaseDump(connection, cluster.options().readTimeout());
		});
	}

	/**
	 * Return the node that sends the files.
	 * @return its address
	 */
	public NodeAddress node() {
		return this.connection.address();
	}

	/**
	 * Return the cluster of the node that sends the files.
	 * @return its identity; empty if it has none
	 */
	public Optional<String> cluster() {
		return identity().map(ClusterIdentity::toString);
	}

	/**
	 * Return the identity that the {@link #cluster()} had before its last recovery.
	 * @return the identity; empty if there is none
	 */
	public Optional<String> recoveredFrom() {
		return identity().flatMap(ClusterIdentity::recoveredFrom);
	}

	private Optional<ClusterIdentity> identity() {
		return Optional.ofNullable(ClusterIdentity.of(this.connection.identity()));
	}

	/**
	 * Return the names of all databases. They include the driver's own, but not those of
	 * the nodes, and may include empty ones.
	 * @return the names; empty if the leader runs an engine that can't list them
	 * @throws IOException if the node rejects the request or the connection breaks
	 */
	public Optional<List<String>> databases() throws IOException {
		try {
			RowBatch rows = this.connection.exchange(Request.databases(), RowBatch.class, deadline());
			List<String> names = new ArrayList<>();
			while (rows.next()) {
				names.add(rows.getText(0));
			}
			names.removeAll(List.of(Request.CLUSTER_DATABASE, Request.IDS_DATABASE));
			return Optional.of(names);
		}
		catch (EngineException ex) {
			if (ex.code() == UNKNOWN_REQUEST) {
				return Optional.empty();
			}
			throw new IOException("The node " + node() + " refused to list the databases: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Copy the files of a database: the database and an empty write-ahead log.
	 * @param database the database
	 * @param target receives the files
	 * @return whether the database exists
	 * @throws IOException if the node rejects the request or the connection breaks;
	 * discard the copy and close this dump
	 */
	public boolean copy(DatabaseName database, Target target) throws IOException {
		this.connection.append(Request.dump(database));
		this.connection.send(deadline());
		FrameHead head = this.connection.receiveHead(deadline());
		DataInputStream body = new DataInputStream(new Body());
		if (head.type() == FAILURE) {
			byte[] content = new byte[(int) Math.min(head.length(), BUFFER_SIZE)];
			body.readFully(content);
			Response.Failure failure = (Response.Failure) Response
				.decode(new Frame(FAILURE, head.schema(), content, 0, content.length));
			if (failure.code() == NO_SUCH_DATABASE) {
				return false;
			}
			throw new IOException("The node " + node() + " refused to dump the database " + database + ": "
					+ failure.message() + " (" + failure.code() + ")");
		}
		if (head.type() != FILES) {
			throw this.connection
				.broken(new ProtocolException("the dump request was answered by a message of type " + head.type()));
		}
		for (long files = readLong(body); files > 0; files--) {
			copyFile(body, target);
		}
		return true;
	}

	private static void copyFile(DataInputStream body, Target target) throws IOException {
		StringBuilder name = new StringBuilder();
		byte[] word = new byte[Long.BYTES];
		do {
			body.readFully(word);
			name.append(new String(word, StandardCharsets.US_ASCII));
		}
		while (word[Long.BYTES - 1] != 0);
		long length = readLong(body);
		byte[] buffer = new byte[BUFFER_SIZE];
		try (OutputStream out = target.open(name.toString().trim(), length)) {
			for (long left = length; left > 0;) {
				int count = body.read(buffer, 0, (int) Math.min(buffer.length, left));
				out.write(buffer, 0, count);
				left -= count;
			}
		}
	}

	private static long readLong(DataInputStream body) throws IOException {
		return Long.reverseBytes(body.readLong());
	}

	/**
	 * Return the deadline of one read. There is none for the whole copy.
	 */
	private Deadline deadline() {
		return Deadline.after(this.readTimeout);
	}

	@Override
	public void close() {
		this.connection.close();
	}

	/**
	 * The body of the response.
	 */
	private final class Body extends InputStream {

		@Override
		public int read() throws IOException {
			byte[] single = new byte[1];
			read(single, 0, 1);
			return single[0] & 0xff;
		}

		@Override
		public int read(byte[] target, int offset, int length) throws IOException {
			try {
				return DatabaseDump.this.connection.receiveBody(target, offset, length, deadline());
			}
			catch (EOFException ex) {
				throw new EOFException("The node " + node() + " has ended the backup: " + ex.getMessage()
						+ ". It does so if it stops, if it lacks room, or if a page is damaged. See its log, and run the backup again.");
			}
		}

	}

	/**
	 * Receives the files of a database.
	 */
	@FunctionalInterface
	public interface Target {

		/**
		 * Open a file.
		 * @param name its name: the name of the database, with {@code -wal} appended for
		 * the write-ahead log
		 * @param length its length in bytes
		 * @return the stream to write to; closed after the last byte
		 * @throws IOException if it can't be written
		 */
		OutputStream open(String name, long length) throws IOException;

	}

}
