package io.github.dqlite4j.client.internal;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * What identifies a session whose commits get receipts.
 *
 * @param id the random number that the client has chosen
 * @param term the only Raft term in which the session can write
 * @param cluster the identity of the cluster, which a recovery changes, or 0
 */
public record SessionIdentity(long id, long term, long cluster) {

	/**
	 * Decode the response to {@link Request#session}.
	 */
	public static SessionIdentity read(long id, RowBatch response) throws ProtocolException {
		NamedRows row = NamedRows.first(response);
		return new SessionIdentity(id, row.number("term"), row.number("cluster"));
	}

}
