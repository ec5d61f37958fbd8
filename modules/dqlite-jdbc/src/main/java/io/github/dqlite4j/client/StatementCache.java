package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * The statements of a session that are prepared on the server or will be on their next
 * use. The least recently used one is evicted. The server closes evicted statements when
 * the next one is prepared, which limits their number.
 */
final class StatementCache {

	private static final int NOT_PREPARED = -1;

	private final int capacity;

	private final Map<String, Integer> idBySql = new LinkedHashMap<>(16, 0.75f, true);

	private final List<Integer> evicted = new ArrayList<>();

	StatementCache(int capacity) {
		this.capacity = capacity;
	}

	/**
	 * Prepare a statement if it was used before.
	 * @param sql the statement
	 * @param session the session of this cache
	 * @param deadline when to give up
	 * @return its identifier, or -1 to send the statement as text
	 * @throws EngineException if the engine rejects it
	 * @throws UnsentException if the connection broke; the statement was not executed
	 */
	int prepareIfUsedAgain(String sql, Session session, Deadline deadline) throws EngineException, UnsentException {
		int id = idOf(sql);
		return (id >= 0 || !isUsedAgain(sql)) ? id : prepare(sql, session, deadline);
	}

	/**
	 * Prepare a statement unless it already is, and close the evicted ones, in one round
	 * trip.
	 */
	int prepare(String sql, Session session, Deadline deadline) throws EngineException, UnsentException {
		int known = idOf(sql);
		if (known >= 0) {
			return known;
		}
		Request request = Request.prepare(sql);
		List<Request> requests = new ArrayList<>(List.of(request));
		takeEvicted().forEach((id) -> requests.add(Request.close(id)));
		try {
			Response response = session.pipeline(() -> deadline).exchange(requests).get(0);
			if (Session.mayHaveOutdatedSchema(response)) {
				session.checkSchema(deadline);
				response = session.exchange(request, deadline);
			}
			int id = session.expect(Response.Prepared.class, response).id();
			prepared(sql, id);
			return id;
		}
		catch (IOException ex) {
			throw UnsentException.behind(session.node(), ex);
		}
	}

	/**
	 * Return the identifier of a prepared statement.
	 * @param sql the text of the statement
	 * @return the identifier, or -1 if the statement is not prepared
	 */
	int idOf(String sql) {
		return this.idBySql.getOrDefault(sql, NOT_PREPARED);
	}

	/**
	 * Record the use of a statement that is not prepared.
	 * @param sql the text of the statement
	 * @return whether to prepare it, because it was used before
	 */
	boolean isUsedAgain(String sql) {
		if (this.capacity == 0) {
			return false;
		}
		boolean known = this.idBySql.putIfAbsent(sql, NOT_PREPARED) != null;
		trim();
		return known;
	}

	void prepared(String sql, int id) {
		this.idBySql.put(sql, id);
		trim();
	}

	/**
	 * Return the statements that are prepared or were used.
	 * @return the SQL texts, least recently used first
	 */
	List<String> statements() {
		return List.copyOf(this.idBySql.keySet());
	}

	private void trim() {
		Iterator<Integer> oldest = this.idBySql.values().iterator();
		while (this.idBySql.size() > this.capacity) {
			int id = oldest.next();
			oldest.remove();
			if (id != NOT_PREPARED) {
				this.evicted.add(id);
			}
		}
	}

	/**
	 * Return the evicted statements, which the server has to close.
	 * @return their identifiers, each returned once
	 */
	List<Integer> takeEvicted() {
		if (this.evicted.isEmpty()) {
			return List.of();
		}
		List<Integer> taken = List.copyOf(this.evicted);
		this.evicted.clear();
		return taken;
	}

}
