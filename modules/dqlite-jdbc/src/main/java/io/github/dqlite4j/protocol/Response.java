package io.github.dqlite4j.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * A message from a node to the client.
 */
public sealed interface Response permits RowBatch, Response.Failure, Response.Leader, Response.Members,
		Response.Prepared, Response.Result, Response.Empty, Response.Metadata {

	/**
	 * Decode a message.
	 * @param frame the message
	 * @return the response; a {@link RowBatch} continues to read from the frame
	 * @throws ProtocolException if the message is malformed or its type unknown
	 */
	static Response decode(Frame frame) throws ProtocolException {
		if (frame.type() == 7) {
			return RowBatch.first(frame);
		}
		if (frame.type() == 0) {
			return FailureDecoder.decode(frame);
		}
		BodyReader body = new BodyReader(frame);
		Response response = switch (frame.type()) {
			case 1 -> leader(body);
			case 3 -> members(body);
			case 4, 8 -> new Empty(body.getLong());
			case 5 -> new Prepared(body.getInt(), body.getInt(), body.getLong());
			case 6 -> new Result(body.getLong(), body.getLong());
			case 10 -> new Metadata(body.getLong(), body.getLong());
			default -> throw new ProtocolException("a message has the unknown type " + frame.type());
		};
		body.expectEnd();
		return response;
	}

	/**
	 * Decode the next message of a result.
	 * @param frame the message
	 * @param previous the previous batch
	 * @return the next batch, or another response (a failure) that ends the result
	 * @throws ProtocolException if the message is malformed or has other columns
	 */
	static Response decodeFollowing(Frame frame, RowBatch previous) throws ProtocolException {
		return (frame.type() == 7) ? previous.following(frame) : decode(frame);
	}

	private static Leader leader(BodyReader body) throws ProtocolException {
		long id = body.getLong();
		String address = body.getText();
		return (body.remaining() == 2 * Long.BYTES) ? new Leader(id, address, body.getLong(), body.getLong())
				: new Leader(id, address);
	}

	private static Members members(BodyReader body) throws ProtocolException {
		int count = body.getCount("nodes");
		List<NodeInfo> nodes = new ArrayList<>(count);
		for (int i = 0; i < count; i++) {
			nodes.add(new NodeInfo(body.getLong(), body.getText(), NodeRole.ofCode(body.getLong())));
		}
		return new Members(List.copyOf(nodes));
	}

	/**
	 * A request was rejected or has failed.
	 *
	 * @param code an extended result code of SQLite, a code of dqlite (1000 or more), or
	 * 0
	 * @param message the error message of the engine
	 */
	record Failure(long code, String message) implements Response {

	}

	/**
	 * The leader known to the node.
	 *
	 * @param id the identity of the leader, 0 if none is known
	 * @param address the address that the leader advertises, empty if none is known
	 * @param cluster the identity of the answering node's cluster; 0 if it has none, or
	 * was not {@linkplain Request#leaderAndCluster() asked}
	 * @param recoveredFrom the identity that the cluster had before its last recovery, or
	 * 0
	 */
	record Leader(long id, String address, long cluster, long recoveredFrom) implements Response {

		/**
		 * Create an answer without a cluster.
		 */
		public Leader(long id, String address) {
			this(id, address, 0, 0);
		}

		/**
		 * Return whether the node knows a leader.
		 */
		public boolean isKnown() {
			return this.id != 0 && !this.address.isEmpty();
		}

	}

	/**
	 * The members of the cluster.
	 *
	 * @param nodes the members
	 */
	record Members(List<NodeInfo> nodes) implements Response {

	}

	/**
	 * A statement was prepared.
	 *
	 * @param database the identifier of the database, always 0
	 * @param id the identifier of the statement
	 * @param parameterCount the highest parameter index of the statement
	 */
	record Prepared(int database, int id, long parameterCount) implements Response {

	}

	/**
	 * The result of a statement that returns no rows. A statement that inserts or changes
	 * nothing repeats the numbers of an earlier one on the same connection.
	 *
	 * @param lastInsertId the rowid of the last inserted row
	 * @param rowsAffected the number of rows that the last change affected
	 */
	record Result(long lastInsertId, long rowsAffected) implements Response {

	}

	/**
	 * A database was opened, or a request without a result succeeded.
	 *
	 * @param padding unused
	 */
	record Empty(long padding) implements Response {

	}

	/**
	 * The settings of a node.
	 *
	 * @param failureDomain the number of its failure domain
	 * @param weight its weight
	 */
	record Metadata(long failureDomain, long weight) implements Response {

	}

}
