package io.github.dqlite4j.jdbc.internal.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.AnsweredStatements;
import io.github.dqlite4j.client.internal.Sha256;
import io.github.dqlite4j.client.internal.SuspectStatements;
import io.github.dqlite4j.client.internal.SuspectStatements.Losses;
import io.github.dqlite4j.client.internal.SuspectStatements.Trial;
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
 * <p>
 * The statements that an application needs most are the likeliest to be running when two
 * nodes are killed. So one more loss is excused for what has had answers. If
 * {@code INSERT INTO t VALUES (?)} has worked with 1, and two nodes are lost while it
 * runs with 2, that call fails with 40001. A third node in a row gets the statement
 * refused.
 */
public final class FatalStatements {

	private static final Logger logger = LoggerFactory.getLogger(FatalStatements.class);

	private static final SuspectStatements suspects = SuspectStatements.SHARED;

	/**
	 * All that ran on a lost node are suspects. They are spread over this time, so that
	 * the others are not running when the guilty one ends the next node.
	 */
	private static final long SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	/**
	 * Enough for a rolling restart in which each of five voters is the leader in turn.
	 */
	private static final int EXCUSED_RESTARTS = 5;

	private static final int MOST_KEYS = 500;

	private static final int LONGEST_KEPT = 20_000;

	private static final int LONGEST_NAME = 1000;

	private final SessionHolder sessions;

	private final String cluster;

	private final AnsweredStatements answered;

	private final Map<String, String> keys = new HashMap<>();

	/**
	 * The statement that was sent last, until it has its answer.
	 */
	private @Nullable String sql;

	private List<Parameters> parameters = List.of();

	private @Nullable NodeAddress node;

	/**
	 * One for each key by which it is a suspect.
	 */
	private List<Trial> trials = List.of();

	private @Nullable RowStream arriving;

	/**
	 * Whether the loss of the node is counted, and the receipt of the statement is
	 * awaited.
	 */
	private boolean counted;

	/**
	 * The exception that this loss leads to, unless there is a receipt.
	 */
	private @Nullable SQLException verdict;

	/**
	 * The session that was open when the next statement was found to be no suspect. That
	 * can change while another one is opened.
	 */
	private @Nullable Session clearedOn;

	public FatalStatements(SessionHolder sessions) {
		this.sessions = sessions;
		this.cluster = sessions.cluster()
			.options()
			.nodes()
			.stream()
			.map(NodeAddress::toString)
			.sorted()
			.toList()
			.toString();
		this.answered = AnsweredStatements.of(this.cluster);
	}

	/**
	 * Return whether a statement is a suspect with these values, or with any.
	 */
	public boolean isSuspect(String sql, Parameters parameters) {
		return !trials(sql, List.of(parameters)).isEmpty();
	}

	/**
	 * Return the exception for a statement that must not be sent, or {@code null}.
	 */
	public @Nullable SQLException refusal(@Nullable String sql, List<Parameters> parameters) {
		List<Trial> next = (sql != null) ? trials(sql, parameters) : List.of();
		if (sql == null || next.isEmpty()) {
			this.clearedOn = this.sessions.current();
			return null;
		}
		this.clearedOn = null;
		for (Trial trial : next) {
			String key = trial.key();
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
	public void sending(@Nullable String sql, List<Parameters> parameters, Session session, Deadline deadline)
			throws UnsentException, EngineException {
		if (sql != null && session != this.clearedOn) {
			beginTrial(trials(sql, parameters), session, deadline);
		}
		this.sql = sql;
		this.parameters = parameters;
		this.node = session.node();
	}

	private void beginTrial(List<Trial> next, Session session, Deadline deadline)
			throws UnsentException, EngineException {
		if (!next.isEmpty()) {
			LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(SPREAD_NANOS));
			try {
				session.isLeader(this.sessions.timeouts().ofExchange(deadline));
			}
			catch (IOException ex) {
				throw UnsentException.behind(session.node(), ex);
			}
			suspects.trying(next, session.node().toString());
			this.trials = next;
		}
	}

	/**
	 * Note the first answer of the exchange. Rows may still follow it.
	 */
	public void answered(@Nullable Object answer) {
		if (answer instanceof RowStream rows) {
			this.arriving = rows;
			rowsRead();
		}
		else {
			succeeded();
		}
	}

	/**
	 * Note that the node has answered with an error.
	 * @param ran whether the error shows that the node has run the statement
	 */
	public void rejected(boolean ran) {
		if (ran) {
			succeeded();
		}
		else {
			forget(true);
		}
	}

	/**
	 * Note that more rows may have arrived.
	 */
	public void rowsRead() {
		if (this.arriving != null && !this.arriving.isArriving()) {
			succeeded();
		}
	}

	/**
	 * Note that nothing more will be learned about the last statement.
	 */
	public void undecided() {
		rowsRead();
		forget(false);
	}

	/**
	 * Count a lost connection before the receipt is asked for. Afterwards, a crashed node
	 * may be back, and look as if only the connection had been cut. A receipt counts as
	 * an answer, and so clears the statement.
	 */
	void lostInCommit(Exception failure) {
		this.verdict = count(failure);
		this.counted = true;
	}

	/**
	 * Note that the connection was lost during the exchange.
	 * @return the exception if its statement has now ended several nodes, or {@code null}
	 */
	public @Nullable SQLException lost(Exception failure) {
		SQLException ended = this.counted ? this.verdict : count(failure);
		forget(false);
		if (ended != null) {
			logger.error(ended.getMessage());
		}
		return ended;
	}

	private @Nullable SQLException count(Exception failure) {
		String sent = this.sql;
		NodeAddress address = this.node;
		List<Trial> failed = this.trials;
		if (sent == null || address == null || !failed.isEmpty() && this.sessions.cluster().answers(address)) {
			return null;
		}
		if (this.arriving != null) {
			failed = failed.stream().map((trial) -> allowForRestarts(trial, address)).toList();
		}
		this.trials = List.of();
		suspects.lost(keys(sent, this.parameters), failed, address.toString());
		SQLException refusal = failed.isEmpty() ? null : refusal(sent, this.parameters);
		if (refusal != null) {
			return SqlExceptions.endsNodes("The dqlite node at " + address + " is lost. " + refusal.getMessage(),
					failure);
		}
		return hasNewValuesOnTrial(sent, failed)
				? SqlExceptions.restart("two nodes in a row were lost while they ran its statement", failure) : null;
	}

	/**
	 * Return whether values that have never worked have met their second loss. They may
	 * be fatal, so only the application may take them to a third node.
	 */
	private boolean hasNewValuesOnTrial(String sent, List<Trial> failed) {
		String text = key(sent, this.parameters);
		return this.arriving == null && failed.stream().anyMatch((trial) -> !trial.key().equals(text))
				&& !this.answered.contains(text, sent, this.parameters);
	}

	/**
	 * A node that stops in order cuts off a result that is read slowly. The reader first
	 * gets the rows in the buffers of the connection, and by then the node is gone as if
	 * it had crashed. But a rolling restart brings each node back before it stops the
	 * next.
	 */
	private Trial allowForRestarts(Trial trial, NodeAddress lost) {
		String previous = trial.before().lastNode();
		boolean stillDown = previous != null && !previous.equals(lost.toString())
				&& !this.sessions.cluster().answers(NodeAddress.parse(previous));
		return stillDown ? trial : new Trial(trial.key(), trial.before(), EXCUSED_RESTARTS);
	}

	/**
	 * Note that a node was lost while a statement ran that was no suspect.
	 */
	public void suspect(String sql, Parameters parameters) {
		suspects.lost(keys(sql, List.of(parameters)), List.of(), null);
	}

	private void succeeded() {
		if (this.sql != null && this.sql.length() <= LONGEST_KEPT) {
			this.answered.add(key(this.sql, this.parameters), this.sql, this.parameters);
		}
		forget(true);
	}

	private void forget(boolean answered) {
		if (this.counted && answered && this.sql != null && this.trials.isEmpty()) {
			this.trials = trials(this.sql, this.parameters);
		}
		this.counted = false;
		this.verdict = null;
		if (!this.trials.isEmpty()) {
			suspects.survived(this.trials, answered);
			this.trials = List.of();
		}
		this.sql = null;
		this.parameters = List.of();
		this.arriving = null;
	}

	private List<Trial> trials(String sql, List<Parameters> parameters) {
		if (suspects.isEmpty() || !suspects.hasKeyThatBegins(key(sql, parameters))) {
			return List.of();
		}
		String text = key(sql, parameters);
		List<Trial> found = new ArrayList<>();
		for (String key : keys(sql, parameters)) {
			Losses losses = suspects.losses(key);
			if (losses != null) {

				found.add(new Trial(key, losses, this.answered.contains(text) ? 1 : 0));
			}
		}
		return found;
	}

	private List<String> keys(String sql, List<Parameters> parameters) {
		String withAnyValues = key(sql, parameters);
		return List.of(withAnyValues, withAnyValues + ":" + digest(sql, parameters));
	}

	private String key(String sql, List<Parameters> parameters) {
		String subject = subject(sql, parameters);
		String key = this.keys.get(subject);
		if (key == null) {
			key = digest(this.cluster + SqlTokens.withoutValues(subject), List.of());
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
	private static String subject(String sql, List<Parameters> parameters) {
		return (parameters.size() == 1 && parameters.get(0).count() == 1
				&& parameters.get(0).value(0) instanceof String query && sql.contains("dqlite_columns(?1)"))
						? "the columns of: " + query : sql;
	}

	private static String explain(String sql, List<Parameters> parameters, int nodes, Instant until) {
		String name = SqlTokens.withoutValues(subject(sql, parameters));
		return "A statement has probably ended " + nodes + " nodes, which were lost one after the other while they ran"
				+ " it. It is not sent to another node before " + until.truncatedTo(ChronoUnit.SECONDS)
				+ ". Look for the cause in the logs of the nodes, and change the statement: "
				+ ((name.length() > LONGEST_NAME) ? name.substring(0, LONGEST_NAME) + "…" : name);
	}

	private static String digest(String text, List<Parameters> executions) {
		MessageDigest digest = Sha256.newDigest();
		digest.update(text.getBytes(StandardCharsets.UTF_8));
		for (Parameters parameters : executions) {
			for (int i = 0; i < parameters.count(); i++) {
				Object value = parameters.value(i);
				digest.update((byte) 0);
				digest.update((value instanceof byte[] bytes) ? bytes
						: String.valueOf(value).getBytes(StandardCharsets.UTF_8));
			}
		}
		return HexFormat.of().formatHex(digest.digest(), 0, 16);
	}

}
