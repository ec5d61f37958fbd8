package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.FrameHead;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * Asks one node what it has and does, whether it is the leader or not.
 */
public final class NodeProbe implements AutoCloseable {

	/**
	 * The fingerprint of a database without tables. Only a leader knows one that was
	 * opened and never written.
	 */
	static final String EMPTY = "empty";

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final int BUFFER = 1024 * 1024;

	/** A dump or a failure of at most this size has no second page. */
	private static final int TWO_PAGES = 8192;

	private final NodeConnection connection;

	/**
	 * Connect to a node.
	 * @param address its address
	 * @param tls the TLS of the cluster, if any
	 * @throws IOException if it can't be reached
	 */
	public NodeProbe(String address, @Nullable ClientTls tls) throws IOException {
		this.connection = new NodeConnector(BUFFER, tls, null).connect(NodeAddress.parse(address), deadline());
	}

	/**
	 * Return the size and a checksum of all pages of a database.
	 */
	String fingerprint(String database) throws IOException {
		this.connection.append(Request.dump(new DatabaseName(database)));
		this.connection.send(deadline());
		FrameHead head = this.connection.receiveHead(deadline());
		CRC32C checksum = new CRC32C();
		byte[] buffer = new byte[(int) Math.min(BUFFER, head.length())];
		for (long left = head.length(); left > 0;) {
			int count = this.connection.receiveBody(buffer, 0, (int) Math.min(buffer.length, left), deadline());
			checksum.update(buffer, 0, count);
			left -= count;
		}
		return (head.length() < TWO_PAGES) ? EMPTY
				: head.length() + " bytes with checksum " + Long.toHexString(checksum.getValue());
	}

	/**
	 * Return the statements that are running or waiting for the write lock.
	 * @throws IOException if the node does not answer
	 * @throws EngineException if the node refuses
	 */
	public List<String> activeStatements() throws IOException, EngineException {
		RowBatch rows = this.connection.exchange(Request.connections(), RowBatch.class, deadline());
		List<String> statements = new ArrayList<>();
		while (rows.next()) {
			if (!rows.getText(rows.columnNames().indexOf("state")).startsWith("idle")) {
				statements.add(rows.getText(rows.columnNames().indexOf("statement")));
			}
		}
		return statements;
	}

	/**
	 * Return the term in which the node leads, or 0 if it does not.
	 */
	long termAsLeader() throws IOException, EngineException {
		NodeReport report = report();
		return (report.raft() == NodeReport.Raft.LEADER) ? report.term() : 0;
	}

	NodeReport report() throws IOException, EngineException {
		return NodeReport.read(this.connection.exchange(Request.status(), RowBatch.class, deadline()));
	}

	private static Deadline deadline() {
		return Deadline.after(TIMEOUT);
	}

	@Override
	public void close() {
		this.connection.close();
	}

}
