package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares random transactions of each {@link Subject} with PostgreSQL. Runs with
 * {@code -Poracle}, and {@code oracle.subject} selects one subject.
 */
@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
class RandomInterleavingTests {

	private static final int STEPS = 30;

	private static PostgreSql server;

	private static Database postgreSql;

	@BeforeAll
	static void start() throws Exception {
		server = new PostgreSql();
		postgreSql = server.createDatabase();
	}

	@AfterAll
	static void stop() {
		server.close();
	}

	static List<Subject> subjects() {
		return Subject.all()
			.stream()
			.filter((subject) -> subject.name().matches(System.getProperty("oracle.subject", ".*")))
			.toList();
	}

	/**
	 * A history ends at its first difference, which its subject must allow.
	 */
	@ParameterizedTest(name = "{0}")
	@MethodSource("subjects")
	void randomStepsDifferOnlyAsListed(Subject subject) throws Exception {
		List<String> allowed = new ArrayList<>(List.of(Lockstep.SAME));
		subject.allowed().forEach((divergence) -> allowed.add(divergence.toString()));
		int compared = 0;
		try (Lockstep both = new Lockstep(subject, postgreSql)) {
			for (long seed : seeds(subject)) {
				Random random = new Random(seed);
				both.begin();
				String outcome = Lockstep.SAME;
				for (int i = 0; i < STEPS && outcome.equals(Lockstep.SAME); i++) {
					outcome = both.step(freeTransaction(both.answers(), random), subject.statement(seed, random));
					compared++;
				}
				assertThat(outcome).as("%s, seed %d%n%s%n", subject, seed, both.told()).isIn(allowed);
			}
		}
		assertThat(compared).as("steps before a difference").isGreaterThan(seeds(subject).length * STEPS / 5);
	}

	/**
	 * This shows that no difference is more than one of timing: if PostgreSQL gets each
	 * statement when we have answered it, it gives the same answer at once.
	 */
	@ParameterizedTest(name = "{0}")
	@MethodSource("subjects")
	void eachOfOurHistoriesIsOneOfPostgreSql(Subject subject) throws Exception {
		try (Interleaving ours = Interleaving.onEngine(subject);
				Interleaving oracle = Interleaving.onPostgreSql(subject, postgreSql)) {
			for (long seed : seeds(subject)) {
				ours.reset();
				oracle.reset();
				new Repetition(subject, seed, ours, oracle).run();
			}
		}
	}

	/**
	 * The small subjects need fewer histories.
	 */
	private static long[] seeds(Subject subject) {
		long first = Long.getLong("oracle.seed", 1);
		int histories = Integer.getInteger("oracle.interleavings", 300);
		return LongStream.range(first, first + ((subject == Subject.ROWS) ? histories : (histories + 3) / 4)).toArray();
	}

	private static int freeTransaction(List<String> answers, Random random) {
		int[] free = IntStream.range(0, Interleaving.TRANSACTIONS)
			.filter((one) -> !answers.get(one).equals(Interleaving.WAITS))
			.toArray();
		return free[random.nextInt(free.length)];
	}

	/**
	 * One history of ours, which PostgreSQL repeats in the order of our answers.
	 */
	private static final class Repetition {

		private final Subject subject;

		private final long seed;

		private final Interleaving ours;

		private final Interleaving oracle;

		private final List<String> history = new ArrayList<>();

		/**
		 * The statements without an answer, in the order of their arrival.
		 */
		private final Map<Integer, String> sent = new LinkedHashMap<>();

		private List<String> answers = Collections.nCopies(Interleaving.TRANSACTIONS, "");

		Repetition(Subject subject, long seed, Interleaving ours, Interleaving oracle) {
			this.subject = subject;
			this.seed = seed;
			this.ours = ours;
			this.oracle = oracle;
		}

		void run() throws Exception {
			Random random = new Random(this.seed);
			for (int i = 0; i < 2 * STEPS; i++) {
				int transaction = freeTransaction(this.answers, random);
				String sql = this.subject.statement(this.seed, random);
				this.sent.put(transaction, sql);
				this.answers = this.ours.step(transaction, sql);
				this.history.add((char) ('A' + transaction) + " " + sql + ": " + this.answers);
				boolean hasWaiter = this.sent.size() > 1;
				for (int answered : answeredAfter(transaction)) {
					if (!repeat(answered, this.sent.remove(answered), hasWaiter)) {
						return;
					}
				}
			}
			assertThat(this.ours.committedRows()).as(this::told).isEqualTo(this.oracle.committedRows());
			assertThat(this.ours.taggedRows()).as(this::told).isEqualTo(this.oracle.taggedRows());
		}

		/**
		 * Those come first that have ended their transactions, and so let the others go
		 * on in the order of their arrival.
		 */
		private List<Integer> answeredAfter(int last) {
			return this.sent.keySet()
				.stream()
				.filter((one) -> !this.answers.get(one).equals(Interleaving.WAITS))
				.sorted(Comparator.comparing((Integer one) -> !this.answers.get(one).matches("ended|error 40P01"))
					.thenComparing((one) -> one != last)
					.thenComparing((one) -> !this.answers.get(one).startsWith("error"))
					.thenComparing((one) -> !this.sent.get(one).startsWith(Interleaving.INNER)))
				.toList();
		}

		/**
		 * Return whether the history can go on. It can't if a statement has skipped the
		 * rows that a waiting one keeps, because PostgreSQL has not got that one yet. And
		 * despite {@code SKIP LOCKED}, PostgreSQL's {@code FOR KEY SHARE} waits for a row
		 * that another transaction has first updated, and then locked more strongly.
		 */
		private boolean repeat(int transaction, String sql, boolean hasWaiter) {
			String answer = this.answers.get(transaction);
			if (answer.equals("error 40P01")) {
				this.oracle.answerAtOnce(transaction, "rollback");
				return true;
			}
			if (answer.equals("inner error 40P01")
					|| sql.equals(Interleaving.VERSION) && answer.equals("inner error 25001")) {
				return true;
			}
			String expected = this.oracle.answerAtOnce(transaction, sql);
			boolean hasToWait = expected.endsWith("error 55P03");
			if (answer.equals(expected)
					|| hasToWait && (Interleaving.isViolation(answer) || answer.equals("inner error 25001"))) {
				return true;
			}
			assertThat(hasToWait ? sql.endsWith("for key share skip locked")
					: hasWaiter && sql.matches(".*( nowait| skip locked).*"))
				.as("%s%nPostgreSQL answers %s to %s", told(), expected, sql)
				.isTrue();
			return false;
		}

		private String told() {
			return this.subject + ", seed " + this.seed + "\n" + String.join("\n", this.history);
		}

	}

}
