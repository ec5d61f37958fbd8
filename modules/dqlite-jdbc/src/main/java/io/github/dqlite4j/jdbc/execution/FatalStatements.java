package io.github.dqlite4j.jdbc.execution;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.Sha256;
import io.github.dqlite4j.client.internal.SuspectStatements;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a statement that ends a node from being carried to one node after the other. A
 * client can't tell a crash from a kill, so the first loss only makes a statement a
 * suspect. If its next node is lost too, it fails, and is refused for a while.
 * <p>
 * A statement is suspected with its values, and with any values. An answer to it with
 * other values only clears the latter.
 */
final class FatalStatements {

	private static final Logger logger = LoggerFactory.getLogger(FatalStatements.class);

	private static final SuspectStatements suspects = SuspectStatements.SHARED;

	/**
	 * All that ran on a lost node are suspects. They are spread over this time, so that
	 * the others are not running when the guilty one ends the next node.
	 */
	private static final long SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final int MOST_KEYS = 200;

	private static final int LONGEST_KEPT = 20_000;

	private static final int LONGEST_NAME = 1000;

	private final SessionHolder sessions;

	private final Map<String, String> keys = new HashMap<>();

	/**
	 * The statement that was sent last, until it has its answer.
	 */
	private @Nullable String sql;

	private Parameters parameters = Parameters.NONE;

	private @Nullable NodeAddress node;

	/**
	 * If it is a suspect: its keys, each with its number of nodes should this one end.
	 */
	private Map<String, Integer> trial = Map.of();

	private @Nullable RowStream arriving;

	/**
	 * The session that was open when the next statement was found to be no suspect. That
	 * can change while another one is opened.
	 */
	private @Nullable Session clearedOn;

	FatalStatements(SessionHolder sessions) {
		this.sessions = sessions;
	}

	/**
	 * Return whether a node was lost during a statement with this text.
	 */
	boolean isSuspect(String sql, Parameters parameters) {
		return !suspects.isEmpty() && suspects.hasKeyThatBegins(key(sql, parameters));
	}

	/**
	 * Return the exception for a statement that must not be sent, or {@code null}.
	 */
	@Nullable SQLException refusal(@Nullable String sql, Parameters parameters) {
		if (sql == null || !isSuspect(sql, parameters)) {
			this.clearedOn = this.sessions.current();
			return null;
		}
		this.clearedOn = null;
		for (String key : nextLoss(sql, parameters).keySet()) {
			Instant until = suspects.refusedUntil(key);
			if (until != null) {
				return SqlExceptions.endsNodes(explain(sql, parameters, suspects.nodesLost(key), until), null);
			}
		}
		return null;
	}

	/**
	 * Note that an exchange begins, after its {@link #refusal}. Before a suspect, the
	 * node must show that it lives.
	 * @param sql its statement, or {@code null} if it only begins or ends a transaction
	 */
	void sending(@Nullable String sql, Parameters parameters, Session session, Deadline deadline)
			throws UnsentException, EngineException {
		if (sql != null && session != this.clearedOn && isSuspect(sql, parameters)) {
			beginTrial(nextLoss(sql, parameters), session, deadline);
		}
		this.sql = sql;
		this.parameters = parameters;
		this.node = session.node();
	}

	private void beginTrial(Map<String, Integer> next, Session session, Deadline deadline)
			throws UnsentException, EngineException {
		if (Collections.max(next.values()) > 1) {
			LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(SPREAD_NANOS));
			try {
				session.isLeader(this.sessions.exchangeDeadline(deadline));
			}
			catch (IOException ex) {
				throw UnsentException.behind(session.node(), ex);
			}
			suspects.trying(next);
			this.trial = next;
		}
	}

	/**
	 * Note the first answer of the exchange. Rows may still follow it.
	 */
	void answered(@Nullable Object answer) {
		if (answer instanceof RowStream rows) {
			this.arriving = rows;
			rowsRead();
		}
		else {
			forget(true);
		}
	}

	/**
	 * Note that more rows may have arrived.
	 */
	void rowsRead() {
		if (!this.trial.isEmpty() && this.arriving != null && this.arriving.isReceived()) {
			forget(true);
		}
	}

	/**
	 * Note that nothing more will be learned about the last statement.
	 */
	void undecided() {
		rowsRead();
		forget(false);
	}

	/**
	 * Note that the connection was lost during the exchange.
	 * @return the exception if its statement has now ended several nodes, or {@code null}
	 */
	@Nullable SQLException lost(Exception failure) {
		String sent = this.sql;
		Parameters values = this.parameters;
		NodeAddress address = this.node;
		Map<String, Integer> losses = this.trial;
		if (sent == null || address == null || !losses.isEmpty() && this.sessions.cluster().answers(address)) {
			forget(false);
			return null;
		}
		this.trial = Map.of();
		forget(false);
		if (losses.isEmpty()) {
			suspect(sent, values);
			return null;
		}
		suspects.lost(losses);
		SQLException refusal = refusal(sent, values);
		if (refusal == null) {
			return null;
		}
		String message = "The dqlite node at " + address + " is lost. " + refusal.getMessage();
		logger.error(message);
		return SqlExceptions.endsNodes(message, failure);
	}

	/**
	 * Note that a node was lost while a statement ran that was no suspect.
	 */
	void suspect(String sql, Parameters parameters) {
		Map<String, Integer> first = nextLoss(sql, parameters);
		first.replaceAll((key, nodes) -> 1);
		suspects.lost(first);
	}

	private void forget(boolean answered) {
		if (!this.trial.isEmpty()) {
			suspects.survived(this.trial.keySet(), answered);
			this.trial = Map.of();
		}
		this.sql = null;
		this.parameters = Parameters.NONE;
		this.arriving = null;
	}

	private Map<String, Integer> nextLoss(String sql, Parameters parameters) {
		String withAnyValues = key(sql, parameters);
		String withThese = withAnyValues + ":" + digest(sql, parameters);
		return new HashMap<>(Map.of(withAnyValues, suspects.nodesLost(withAnyValues) + 1, withThese,
				suspects.nodesLost(withThese) + 1));
	}

	private String key(String sql, Parameters parameters) {
		String subject = subject(sql, parameters);
		String key = this.keys.get(subject);
		if (key == null) {
			key = digest(this.sessions.cluster().options().nodes().stream().map(NodeAddress::toString).sorted().toList()
					+ SqlTokens.withoutValues(subject), Parameters.NONE);
			if (this.keys.size() >= MOST_KEYS) {
				this.keys.clear();
			}
			if (subject.length() <= LONGEST_KEPT) {
				this.keys.put(subject, key);
			}
		}
		return key;
	}

	/**
	 * The driver asks for the columns of all results with one text, whose parameter is
	 * the query. One query must not get the others refused.
	 */
	private static String subject(String sql, Parameters parameters) {
		return (parameters.count() == 1 && parameters.value(0) instanceof String query
				&& sql.contains("dqlite_columns(?1)")) ? "the columns of: " + query : sql;
	}

	private static String explain(String sql, Parameters parameters, int nodes, Instant until) {
		String name = SqlTokens.withoutValues(subject(sql, parameters));
		return "A statement has probably ended " + nodes + " nodes, which were lost one after the other while they ran"
				+ " it. It is not sent to another node before " + until.truncatedTo(ChronoUnit.SECONDS)
				+ ". Look for the cause in the logs of the nodes, and change the statement: "
				+ ((name.length() > LONGEST_NAME) ? name.substring(0, LONGEST_NAME) + "…" : name);
	}

	private static String digest(String text, Parameters parameters) {
		MessageDigest digest = Sha256.newDigest();
		digest.update(text.getBytes(StandardCharsets.UTF_8));
		for (int i = 0; i < parameters.count(); i++) {
			Object value = parameters.value(i);
			digest.update((byte) 0);
			digest.update(
					(value instanceof byte[] bytes) ? bytes : String.valueOf(value).getBytes(StandardCharsets.UTF_8));
		}
		return HexFormat.of().formatHex(digest.digest(), 0, 16);
	}

}
