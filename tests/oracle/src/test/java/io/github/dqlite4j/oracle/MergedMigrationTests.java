package io.github.dqlite4j.oracle;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.versions.ConstraintViolationException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random histories in which one branch migrates while the other writes. A merge must give
 * what the writes and then the migration give in a database without branches, which is
 * PostgreSQL with {@code -Poracle}, or be refused and change nothing.
 */
@Tag("slow")
class MergedMigrationTests {

	private static final int ROUNDS = 8;

	private static final System.Logger logger = System.getLogger("oracle");

	private final Map<Outcome, Integer> outcomes = new TreeMap<>();

	private final StringBuilder story = new StringBuilder();

	private final Map<Connection, String> branches = new HashMap<>();

	private String refusal = "";

	@Test
	void mergesAgreeWithTheStepsInARow() throws SQLException {
		for (int i = 0; i < Integer.getInteger("oracle.histories", 2); i++) {
			try (Connection reference = DriverManager.getConnection(SharedNode.createDatabase())) {
				follow(reference, i);
			}
		}
		requireFewRefusals();
	}

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void mergesAgreeWithPostgreSql() throws Exception {
		try (PostgreSql server = new PostgreSql();
				Database oracle = server.createDatabase();
				Connection reference = oracle.connect()) {
			for (int i = 0; i < Integer.getInteger("oracle.histories", 10); i++) {
				Sql.execute(reference, "drop schema public cascade", "create schema public");
				follow(reference, i);
			}
		}
		requireFewRefusals();
	}

	private void requireFewRefusals() {
		logger.log(Level.INFO, "Merged migrations: " + this.outcomes);
		assertThat(this.outcomes.getOrDefault(Outcome.SAME, 0)).as(this.outcomes.toString())
			.isGreaterThan(4 * this.outcomes.getOrDefault(Outcome.ONLY_MERGE_REFUSED, 0));
	}

	private void follow(Connection reference, int number) {
		long seed = Long.getLong("oracle.seed", 1) + number;
		String url = SharedNode.createDatabase() + "?versions=true";
		Alterations model = Alterations.forBranches(seed);
		Dice dice = new Dice(seed * 0x9E3779B97F4A7C15L + 1);
		this.story.setLength(0);
		this.branches.clear();
		try (Connection main = DriverManager.getConnection(url)) {
			this.branches.put(main, "main");
			reference.setAutoCommit(false);
			for (String sql : model.start()) {
				run(main, sql);
				Sql.execute(reference, sql);
			}
			run(main, "call dolt_commit('-Am', 'start'); call dolt_branch('f')");
			try (Connection branch = DriverManager.getConnection(url + "&branch=f")) {
				this.branches.put(branch, "f");
				for (int i = 0; i < ROUNDS; i++) {
					reference.commit();
					boolean onBranch = !dice.oneIn(3);
					round(reference, onBranch ? branch : main, onBranch ? main : branch, model, dice);
					Map<String, List<String>> expected = content(reference);
					assertThat(content(main)).isEqualTo(expected);
					assertThat(content(branch)).isEqualTo(expected);
					model.take(expected);
				}
			}
		}
		catch (SQLException | RuntimeException | AssertionError ex) {
			throw new AssertionError("With -Doracle.seed=" + seed + ":\n" + this.story + ex.getMessage(), ex);
		}
	}

	/**
	 * Let the branches part, and bring them to one state again. Where the merge is
	 * refused, its advice is followed: the migration runs after the writes, or else they
	 * are undone.
	 */
	private void round(Connection reference, Connection migrating, Connection writing, Alterations model, Dice dice)
			throws SQLException {
		List<String> writes = model.writesElsewhere(dice.below(7));
		List<String> migration = model.migration(1 + dice.below(4));
		boolean picks = dice.oneIn(5) && !writes.isEmpty();
		commit(writing, writes, dice, picks);
		commit(migrating, migration, dice, picks);
		String migrated = Sql.rows(migrating, "select dolt_hashof('HEAD')").get(0);
		Connection target = dice.oneIn(3) ? migrating : writing;
		Connection source = (target == migrating) ? writing : migrating;
		String option = picks ? "" : dice.of("", "", ", '--no-ff'", ", '--squash'");
		boolean merged = merge(target, "call dolt_" + (picks ? "cherry_pick" : "merge") + "('"
				+ this.branches.get(source) + "'" + option + ")", dice);
		assertThat(failingRest(reference, writes)).isEmpty();
		List<String> rest = failingRest(reference, migration);
		assertThat(merged || !writes.isEmpty()).as("A migration alone is never refused").isTrue();
		this.outcomes.merge(rest.isEmpty() ? (merged ? Outcome.SAME : Outcome.ONLY_MERGE_REFUSED)
				: (merged ? Outcome.VALID_AT_THE_END : Outcome.BOTH_REFUSED), 1, Integer::sum);
		if (merged && rest.isEmpty()) {
			boolean resets = picks || option.contains("squash") || dice.oneIn(4);
			run(source, "call " + (resets ? "dolt_reset('--hard', '" : "dolt_merge('") + this.branches.get(target)
					+ (resets ? "')" : "'" + option + ")"));
			return;
		}
		if (merged) {
			assertThat(rest.subList(1, rest.size())).as("What makes the rows valid after " + rest.get(0))
				.anyMatch((sql) -> sql.matches(".* (drop (column|constraint|not null)|using) ?.*"));
		}
		else if (rest.isEmpty()) {
			logger.log(Level.INFO, "Only the merge is refused: " + this.refusal);
			run(target, "call dolt_merge('--abort')");
			commit(writing, migration, dice, true);
			run(migrating, "call dolt_reset('--hard', '" + this.branches.get(writing) + "')");
			return;
		}
		reference.rollback();
		assertThat(failingRest(reference, migration)).isEmpty();
		run(target, "call dolt_reset('--hard', '" + migrated + "')");
		run(source, "call dolt_reset('--hard', '" + migrated + "')");
	}

	private void commit(Connection side, List<String> statements, Dice dice, boolean once) throws SQLException {
		Map<String, List<String>> before = content(side);
		for (int i = 0; i < statements.size(); i++) {
			run(side, statements.get(i));
			if (i == statements.size() - 1 || !once && dice.oneIn(3)) {
				run(side, "call dolt_commit('--allow-empty', '-Am', 'work')");
				before = sometimesRevertTwice(side, before, dice);
			}
		}
	}

	private Map<String, List<String>> sometimesRevertTwice(Connection side, Map<String, List<String>> before, Dice dice)
			throws SQLException {
		Map<String, List<String>> after = content(side);
		if (dice.oneIn(4) && !after.equals(before)) {
			for (Map<String, List<String>> expected : List.of(before, after)) {
				run(side, "call dolt_revert('HEAD')");
				assertThat(content(side)).isEqualTo(expected);
			}
		}
		return after;
	}

	private boolean merge(Connection target, String call, Dice dice) throws SQLException {
		Map<String, List<String>> before = content(target);
		try {
			run(target, call);
		}
		catch (SQLException ex) {
			if (ex.getMessage().startsWith("Nothing to commit")) {
				return true;
			}
			this.refusal = ex.getMessage();
			assertThat(ex.getSQLState() + ex.getMessage()).matches("(?s)2[23]...Nothing was changed.*");
			assertThat(ex instanceof ConstraintViolationException || ex.getSQLState().equals("23000"))
				.as(ex.getMessage())
				.isTrue();
			assertThat(content(target)).isEqualTo(before);
			return false;
		}
		if (call.contains("--no-ff")) {
			sometimesRevertTwice(target, before, dice);
		}
		return true;
	}

	/**
	 * Run statements, and return those from the first one that the rows make fail.
	 */
	private static List<String> failingRest(Connection reference, List<String> statements) {
		for (int i = 0; i < statements.size(); i++) {
			try {
				Sql.execute(reference, statements.get(i));
			}
			catch (SQLException ex) {
				assertThat(ex.getSQLState()).as(ex.getMessage()).matches("2[23]...");
				return statements.subList(i, statements.size());
			}
		}
		return List.of();
	}

	private void run(Connection side, String sql) throws SQLException {
		this.story.append(this.branches.get(side)).append(": ").append(sql).append('\n');
		Sql.execute(side, sql);
	}

	private static Map<String, List<String>> content(Connection connection) throws SQLException {
		Map<String, List<String>> content = new TreeMap<>();
		for (String table : Sql.rows(connection, "select tablename from pg_tables where schemaname = 'public'")) {
			content.put(table, Sql.rows(connection, "select * from " + table + " order by id"));
		}
		return content;
	}

	private enum Outcome {

		SAME, BOTH_REFUSED, ONLY_MERGE_REFUSED,

		/**
		 * The rows only violate a constraint that a later step of the migration removes.
		 */
		VALID_AT_THE_END

	}

}
