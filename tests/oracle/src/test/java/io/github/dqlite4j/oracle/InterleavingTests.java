package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Steps the same transactions through PostgreSQL and through the engine with
 * {@code rowLocks}, and compares who waits, the answers, the errors and the committed
 * rows. Runs with {@code -Poracle}.
 */
@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
class InterleavingTests {

	private static final int STEPS = 30;

	private static final String SAME = "same";

	private static final String RUNS_AGAIN = "a statement that has waited begins anew";

	private static final String EARLIER_FAILURE = "we fail without a wait";

	private static final String EARLIER_DEADLOCK = "we find a deadlock earlier";

	private static final String NO_WAIT_TO_SKIP = "we skip without a wait";

	private static final String SHARER_PASSES = "a sharer passes a waiter";

	private static final String LONGER_WAIT = "we wait longer";

	/**
	 * Each question mark becomes a small number.
	 */
	private static final List<String> STATEMENTS = List.of("commit", "commit", "commit", "commit", "rollback",
			"insert into item values (?, ?, 0)", "insert into item values (?, 1?, 0)",
			"insert into item values (?, null, 0) on conflict do nothing",
			"insert into item values (?, null, 1) on conflict (id) do update set n = item.n + 1 returning n",
			"update item set n = n + ? where id = ?", "update item set n = n * 2 where id = ? returning n",
			"update item set n = n - 1 where id = ? and n % 2 = 0", "update item set code = ? where id = ?",
			"update item set id = ? where id = ?", "delete from item where id = ?", "insert into part values (?, ?, 0)",
			"update part set n = n + 1 where id = ?", "update part set item = ? where id = ?",
			"delete from part where id = ?", "insert into tag values (?, 1)",
			"delete from tag where item = ? and name = 1", "select * from item order by id",
			"select id from item where n > ?0 order by id", "select * from part order by id");

	/**
	 * Histories with an even seed take half of their steps from here. {@code $lock}
	 * becomes a locking clause.
	 */
	private static final List<String> LOCKS = List.of("commit", "commit", "commit",
			"select n from item where id = ? $lock", "select n from item where id = ? $lock",
			"select id from item where code = ? $lock", "select id from item where n > ?0 order by id $lock",
			"select id from item order by n desc, id limit 1 $lock", "select n from part where id = ? $lock",
			"select name from tag where item = ? and name = 1 $lock",
			"select p.id, i.n from part p join item i on i.id = p.item where p.id = ? $lock",
			"select p.id, i.n from part p join item i on i.id = p.item where p.id = ? for update of i",
			"select i.n, p.id from item i left join part p on p.item = i.id where i.id = ? order by 2 for share of i",
			"select id from job where worker is null order by due limit ? for update skip locked",
			"select id from job where worker is null order by rank limit 1 offset 1 $lock",
			"update job set worker = ? where id = (select id from job where worker is null order by rank limit 1 "
					+ "for update skip locked) returning id",
			"with next as (select id from job order by due limit 1 for update skip locked) "
					+ "delete from job where id in (select id from next) returning id",
			"update job set worker = null where id = ?", "select pg_advisory_xact_lock(? % 2)",
			"select pg_advisory_xact_lock_shared(? % 2)", "select pg_advisory_xact_lock(0, ? % 2)",
			"select 1 where pg_try_advisory_xact_lock(2 + ? % 2)");

	private static final List<String> STRENGTHS = List.of("for key share", "for share", "for no key update",
			"for update");

	private static final List<String> POLICIES = List.of("", " nowait", " skip locked");

	private static PostgreSql server;

	private static Interleaving ours;

	private static Interleaving oracle;

	private final List<String> history = new ArrayList<>();

	/**
	 * The open transactions that wait, or have waited.
	 */
	private final Set<Integer> waiters = new HashSet<>();

	private List<String> answers;

	@BeforeAll
	static void connect() throws Exception {
		server = new PostgreSql();
		String url = SharedNode.createDatabase();
		ours = new Interleaving(new Database(url + "?busyTimeout=5m&rowLocks=true"), url);
		oracle = new Interleaving(server.createDatabase(), null);
	}

	@AfterAll
	static void stop() throws Exception {
		ours.close();
		oracle.close();
		server.close();
	}

	@ParameterizedTest(name = "{0}")
	@CsvFileSource(resources = "/interleavings.txt", delimiter = '|')
	void knownScenariosEndAsListed(String name, String expected, String steps) throws Exception {
		assertThat(run(steps)).as(this::told).isEqualTo(expected);
	}

	@ParameterizedTest(name = "{0}; {1}")
	@MethodSource
	void locksAndWritesOfOneRowConflictAsInPostgreSql(String first, String second) throws Exception {
		assertThat(run("A " + first + "; B " + second + "; A commit; B commit")).as(this::told).isEqualTo(SAME);
	}

	static Stream<Arguments> locksAndWritesOfOneRowConflictAsInPostgreSql() {
		List<String> locks = STRENGTHS.stream()
			.map((strength) -> "select n from item where id = 3 " + strength)
			.toList();
		List<String> writes = List.of("update item set n = n + 1 where id = 3", "update item set id = 9 where id = 3",
				"delete from item where id = 3");
		List<String> firsts = new ArrayList<>(writes);
		firsts.add("insert into part values (3, 3, 0)");
		firsts.addAll(locks);
		List<String> seconds = new ArrayList<>(writes);
		seconds.add("insert into part values (4, 3, 0)");
		locks.forEach((lock) -> POLICIES.forEach((policy) -> seconds.add(lock + policy)));
		return firsts.stream().flatMap((first) -> seconds.stream().map((second) -> Arguments.of(first, second)));
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			id uuid primary key                 | id    | '00000000-0000-0000-0000-00000000000?'
			id text primary key                 | id    | 'key ?'
			id varchar(9) not null unique       | id    | 'key ?'
			id bigserial primary key            | id    | ?
			id numeric(9, 2) primary key        | id    | ?.5
			id date primary key                 | id    | '2020-01-0?'
			a int, b text, primary key (a, b)   | a, b  | 1, 'key ?'
			a int, b int, primary key (b, a)    | b, a  | ?, 1
			""")
	void rowsAreLockedWhateverTheirKey(String definition, String key, String value) throws Exception {
		String columns = definition.replaceAll(",? primary key( \\(.*)?| not null unique", "").replace("serial", "int");
		String steps = """
				A create table other (n int, $definition); \
				A create table other_child ($columns, foreign key ($key) references other ($key)); \
				A insert into other (n, $key) values (1, $1), (2, $2), (3, $3); A commit; \
				A select n from other where ($key) = ($1) for update; \
				B select n from other order by n limit 1 for no key update skip locked; \
				C select n from other order by n for share skip locked; \
				C select n from other order by n for key share skip locked; \
				C insert into other_child ($key) values ($2); C insert into other_child ($key) values ($1); \
				A update other set n = 4 where ($key) = ($1); A commit; C commit; \
				A select n from other where ($key) = ($2) for update; B update other set n = 5 where n = 2; B commit; \
				B delete from other where ($key) = ($2); A commit\
				""".replace("$definition", definition).replace("$columns", columns).replace("$key", key);
		for (String row : List.of("1", "2", "3")) {
			steps = steps.replace("$" + row, value.replace("?", row));
		}
		assertThat(run(steps)).as(this::told).isEqualTo(SAME);
		assertThat(this.answers).as(this::told).containsExactly("ended", "error 23503", "ended");
	}

	/**
	 * Run steps until the first difference.
	 */
	private String run(String steps) throws Exception {
		begin();
		for (String step : steps.split("; *")) {
			int transaction = step.charAt(0) - 'A';
			assertThat(waits(this.answers, transaction)).as("%s%nstill waits before %s", told(), step).isFalse();
			String outcome = step(transaction, step.substring(2));
			if (!outcome.equals(SAME)) {
				return outcome;
			}
		}
		return SAME;
	}

	/**
	 * A history ends at its first difference, which must be of a listed kind.
	 */
	@Test
	void randomStepsDifferOnlyAsListed() throws Exception {
		Map<String, Integer> outcomes = new TreeMap<>();
		for (long seed : seeds()) {
			Random random = new Random(seed);
			begin();
			String outcome = SAME;
			for (int i = 0; i < STEPS && outcome.equals(SAME); i++) {
				outcome = step(freeTransaction(random), statement(seed, random));
			}
			assertThat(outcome).as("seed %d%n%s", seed, told())
				.isIn(SAME, LONGER_WAIT, RUNS_AGAIN, EARLIER_FAILURE, EARLIER_DEADLOCK, NO_WAIT_TO_SKIP, SHARER_PASSES);
			outcomes.merge(outcome, 1, Integer::sum);
		}
		LoggerFactory.getLogger(InterleavingTests.class).warn("Interleavings: {}", outcomes);
		assertThat(outcomes.get(SAME)).isGreaterThan(seeds().length / 2);
	}

	/**
	 * This shows that no difference is more than one of timing: if PostgreSQL gets each
	 * statement when we have answered it, it gives the same answer at once.
	 */
	@Test
	void eachOfOurHistoriesIsOneOfPostgreSql() throws Exception {
		for (long seed : seeds()) {
			repeatHistory(seed);
		}
	}

	private void repeatHistory(long seed) throws Exception {
		Random random = new Random(seed);
		begin();
		Map<Integer, String> sent = new LinkedHashMap<>();
		for (int i = 0; i < 2 * STEPS; i++) {
			int transaction = freeTransaction(random);
			sent.put(transaction, statement(seed, random));
			this.answers = ours.step(transaction, sent.get(transaction));
			this.history.add((char) ('A' + transaction) + " " + sent.get(transaction) + ": " + this.answers);
			for (int answered : answeredOf(sent.keySet(), transaction)) {
				if (!repeatOnPostgreSql(seed, answered, sent.remove(answered))) {
					return;
				}
			}
		}
		assertThat(ours.committedRows()).as(this::told).isEqualTo(oracle.committedRows());
	}

	/**
	 * Those come first that have ended their transactions, and so let the others go on in
	 * the order of their arrival.
	 */
	private List<Integer> answeredOf(Set<Integer> transactions, int last) {
		return transactions.stream()
			.filter((one) -> !waits(this.answers, one))
			.sorted(Comparator.comparing((Integer one) -> one != last)
				.thenComparing((one) -> !this.answers.get(one).startsWith("error")))
			.toList();
	}

	/**
	 * Return whether the history can go on. Despite {@code SKIP LOCKED}, PostgreSQL's
	 * {@code FOR KEY SHARE} waits for a row that another transaction has first updated,
	 * and then locked more strongly.
	 */
	private boolean repeatOnPostgreSql(long seed, int transaction, String sql) {
		String answer = this.answers.get(transaction);
		if (answer.equals("error 40P01")) {
			oracle.answerAtOnce(transaction, "rollback");
			return true;
		}
		String expected = oracle.answerAtOnce(transaction, sql);
		boolean hasToWait = expected.equals("error 55P03");
		if (hasToWait && sql.endsWith("for key share skip locked")) {
			return false;
		}
		assertThat((hasToWait && isViolation(answer)) || answer.equals(expected))
			.as("seed %d%n%s%nPostgreSQL answers %s to %s", seed, told(), expected, sql)
			.isTrue();
		return true;
	}

	private static long[] seeds() {
		long first = Long.getLong("oracle.seed", 1);
		return LongStream.range(first, first + Integer.getInteger("oracle.interleavings", 300)).toArray();
	}

	private int freeTransaction(Random random) {
		int[] free = IntStream.range(0, Interleaving.TRANSACTIONS).filter((one) -> !waits(this.answers, one)).toArray();
		return free[random.nextInt(free.length)];
	}

	private static String statement(long seed, Random random) {
		String sql = pick((seed % 2 == 0 && random.nextBoolean()) ? LOCKS : STATEMENTS, random);
		if (sql.contains("$lock")) {
			sql = sql.replace("$lock", pick(STRENGTHS, random) + (random.nextBoolean() ? pick(POLICIES, random) : ""));
		}
		while (sql.contains("?")) {
			sql = sql.replaceFirst("\\?", Integer.toString(1 + random.nextInt(5)));
		}
		return sql;
	}

	private static String pick(List<String> choices, Random random) {
		return choices.get(random.nextInt(choices.size()));
	}

	private void begin() throws Exception {
		ours.reset();
		oracle.reset();
		this.history.clear();
		this.waiters.clear();
		this.answers = Collections.nCopies(Interleaving.TRANSACTIONS, "");
	}

	private String step(int transaction, String sql) throws Exception {
		boolean hasWaiter = !this.waiters.isEmpty();
		List<String> expected = oracle.step(transaction, sql);
		List<String> actual = ours.step(transaction, sql);
		this.answers = actual;
		this.history.add((char) ('A' + transaction) + " " + sql + ": " + actual);
		if (actual.equals(expected)) {
			this.waiters.removeIf((one) -> actual.get(one).matches("ended|error.*"));
			if (waits(actual, transaction)) {
				this.waiters.add(transaction);
			}
			assertThat(ours.committedRows()).as(this::told).isEqualTo(oracle.committedRows());
			return SAME;
		}
		this.history.add("PostgreSQL: " + expected);
		int[] differing = IntStream.range(0, Interleaving.TRANSACTIONS)
			.filter((one) -> !actual.get(one).equals(expected.get(one)))
			.toArray();
		if (IntStream.of(differing).allMatch((one) -> waits(actual, one)) && (hasWaiter || !sql.startsWith("select"))) {
			return LONGER_WAIT;
		}
		if (sql.endsWith(" skip locked") && waits(expected, transaction)) {
			return NO_WAIT_TO_SKIP;
		}
		if (sql.startsWith("select pg_advisory_xact_lock_shared") && hasWaiter && waits(expected, transaction)) {
			return SHARER_PASSES;
		}
		if (actual.get(transaction).equals("error 40P01") && waits(expected, transaction)) {
			return EARLIER_DEADLOCK;
		}
		if (isViolation(actual.get(transaction))
				&& (waits(expected, transaction) || expected.contains("error 40P01"))) {
			return EARLIER_FAILURE;
		}
		return hasWaiter ? RUNS_AGAIN : "ours " + actual + ", PostgreSQL " + expected;
	}

	private static boolean isViolation(String answer) {
		return answer.startsWith("error 23");
	}

	private static boolean waits(List<String> answers, int transaction) {
		return answers.get(transaction).equals(Interleaving.WAITS);
	}

	private String told() {
		return String.join("\n", this.history);
	}

}
