package io.github.dqlite4j.oracle;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends each step to PostgreSQL and to the engine, and compares who waits, the answers,
 * the errors and the committed rows.
 */
final class Lockstep implements AutoCloseable {

	static final String SAME = "same";

	private final Interleaving ours;

	private final Interleaving oracle;

	private final List<String> history = new ArrayList<>();

	/**
	 * The open transactions that wait, or have waited.
	 */
	private final Set<Integer> waiters = new HashSet<>();

	private boolean hasWaited;

	private List<String> answers = List.of();

	Lockstep(Subject subject, Database postgreSql) throws SQLException {
		this.ours = Interleaving.onEngine(subject);
		this.oracle = Interleaving.onPostgreSql(subject, postgreSql);
	}

	void begin() throws SQLException {
		this.ours.reset();
		this.oracle.reset();
		this.history.clear();
		this.waiters.clear();
		this.hasWaited = false;
		this.answers = Collections.nCopies(Interleaving.TRANSACTIONS, "");
	}

	/**
	 * Return our last answer to each transaction.
	 */
	List<String> answers() {
		return this.answers;
	}

	/**
	 * Run a step on both.
	 * @return {@link #SAME}, the title of a {@link Divergence}, or both answers
	 */
	String step(int transaction, String sql) throws Exception {
		boolean hasWaiter = !this.waiters.isEmpty();
		List<String> before = this.answers;
		List<String> expected = this.oracle.step(transaction, sql);
		List<String> actual = this.ours.step(transaction, sql);
		this.answers = actual;
		this.history.add((char) ('A' + transaction) + " " + sql + ": " + actual);
		if (actual.equals(expected)) {
			this.waiters.removeIf((one) -> actual.get(one).matches("ended|error.*"));
			if (waits(actual, transaction)) {
				this.waiters.add(transaction);
				this.hasWaited = true;
			}
			return compareRows();
		}
		this.history.add("PostgreSQL: " + expected);
		Divergence known = ofTiming(transaction, sql, before, expected);
		known = (known != null) ? known : ofWaits(transaction, sql, hasWaiter, expected);
		return (known != null) ? known.toString() : "ours " + actual + ", PostgreSQL " + expected;
	}

	private String compareRows() throws SQLException {
		List<String> actual = this.ours.committedRows();
		List<String> expected = this.oracle.committedRows();
		if (actual.equals(expected)) {
			return SAME;
		}
		this.history.add("ours " + actual + ", PostgreSQL " + expected);
		assertThat(this.hasWaited).as(this::told).isTrue();
		return Divergence.CHANGES_OTHER_ROWS.toString();
	}

	/**
	 * Explain what does not depend on the rows: PostgreSQL has no versions, knows no
	 * outer transaction, and lets its waiters race.
	 */
	private @Nullable Divergence ofTiming(int transaction, String sql, List<String> before, List<String> expected) {
		if (sql.equals(Interleaving.VERSION) && this.answers.get(transaction).matches("waits|inner error 25001")) {
			return Divergence.WHOLE_LOCK;
		}
		if (differing(expected)
			.anyMatch((one) -> this.answers.get(one).equals("inner error 25001") && waits(expected, one))) {
			return Divergence.OWN_LOCK;
		}
		boolean frees = expected.get(transaction).matches("ended|(inner )?error.*");
		boolean races = frees && Collections.frequency(before, Interleaving.WAITS) > 1;
		return (races && differing(expected).allMatch((one) -> waits(before, one))) ? Divergence.RACE : null;
	}

	private @Nullable Divergence ofWaits(int transaction, String sql, boolean hasWaiter, List<String> expected) {
		List<String> actual = this.answers;
		if (differing(expected).allMatch((one) -> waits(actual, one)) && (hasWaiter || !sql.startsWith("select"))) {
			return Divergence.LONGER_WAIT;
		}
		if (sql.endsWith(" skip locked") && waits(expected, transaction)) {
			return Divergence.NO_WAIT_TO_SKIP;
		}
		if (sql.startsWith("select pg_advisory_xact_lock_shared") && hasWaiter && waits(expected, transaction)) {
			return Divergence.SHARER_PASSES;
		}
		if (differing(expected).anyMatch((one) -> actual.get(one).endsWith("error 40P01") && waits(expected, one))) {
			return Divergence.EARLIER_DEADLOCK;
		}
		if (Interleaving.isViolation(actual.get(transaction))
				&& (waits(expected, transaction) || expected.contains("error 40P01"))) {
			return Divergence.EARLIER_FAILURE;
		}
		return hasWaiter ? Divergence.RUNS_AGAIN : null;
	}

	private IntStream differing(List<String> expected) {
		return IntStream.range(0, Interleaving.TRANSACTIONS)
			.filter((one) -> !this.answers.get(one).equals(expected.get(one)));
	}

	private static boolean waits(List<String> answers, int transaction) {
		return answers.get(transaction).equals(Interleaving.WAITS);
	}

	String told() {
		return String.join("\n", this.history);
	}

	@Override
	public void close() throws SQLException {
		this.ours.close();
		this.oracle.close();
	}

}
