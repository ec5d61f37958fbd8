package io.github.dqlite4j.oracle;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.versions.MergeConflictException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random histories in which a script calculates from rows on a branch, while main is
 * written to. The advice of each refusal is followed to its end. Main must then have what
 * all writes and the script give in a database without branches, which is PostgreSQL with
 * {@code -Poracle}. Other histories revert or pick the script or the writes.
 */
@Tag("slow")
class BackfillMergeTests {

	private static final String START = """
			create table applied (installed_rank integer primary key, version text, script text);
			create table a (id int primary key, x int, y int, z int, note int);
			create table b (id int primary key, x int, y int, z int, note int)""";

	private static final String COMMIT = "call dolt_commit('--allow-empty', '-Am', 'work')";

	private static final int ROWS = 6;

	private final Map<String, Integer> outcomes = new TreeMap<>();

	private final StringBuilder story = new StringBuilder();

	private final List<String> failures = new ArrayList<>();

	private Dice dice;

	private int names;

	@Test
	void mergesAgreeWithTheStepsInARow() throws SQLException {
		for (int i = 0; i < Integer.getInteger("oracle.backfills", 60); i++) {
			try (Connection reference = DriverManager.getConnection(SharedNode.createDatabase())) {
				follow(reference, i / 2, i % 2 == 1);
			}
		}
		report();
	}

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void mergesAgreeWithPostgreSql() throws Exception {
		try (PostgreSql server = new PostgreSql();
				Database oracle = server.createDatabase();
				Connection reference = oracle.connect()) {
			for (int i = 0; i < Integer.getInteger("oracle.backfills", 100); i++) {
				Sql.execute(reference, "drop schema public cascade", "create schema public");
				follow(reference, i / 2, i % 2 == 1);
			}
		}
		report();
	}

	private void report() {
		System.getLogger("oracle").log(Level.INFO, "Backfills: " + this.outcomes);
		assertThat(this.failures).isEmpty();
		if (this.outcomes.values().stream().mapToInt(Integer::intValue).sum() >= 60) {
			assertThat(this.outcomes).containsKeys("merged", "merged after the script has run on main",
					"script reverted", "script reverted after the writes", "writes reverted",
					"writes reverted on a branch", "writes picked", "writes picked after the script");
		}
	}

	private void follow(Connection reference, int number, boolean undoes) {
		long seed = Long.getLong("oracle.seed", 1) + number;
		String url = SharedNode.createDatabase() + "?versions=true";
		this.dice = new Dice(seed * 0x9E3779B97F4A7C15L + 1);
		this.names = ROWS;
		this.story.setLength(0);
		try (Connection main = DriverManager.getConnection(url)) {
			String start = START + IntStream.range(0, 2 * ROWS)
				.mapToObj((i) -> "; " + insert((i < ROWS) ? "a" : "b", i % ROWS))
				.collect(Collectors.joining());
			String writes = several(1 + this.dice.below(3), () -> write(1));
			String edits = several(this.dice.oneIn(2) ? 0 : 1 + this.dice.below(2), () -> write(0));
			if (undoes) {
				run(main, start, COMMIT);
				Sql.execute(reference, start);
				String outcome = undo(number, url, main, reference, several(1 + this.dice.below(2), this::statement),
						writes);
				this.outcomes.merge(outcome, 1, Integer::sum);
				return;
			}
			String script = several(1 + this.dice.below(3), this::statement)
					+ this.dice.of("", "", "; alter table a drop z");
			run(main, start, COMMIT, "call dolt_branch('f')", writes);
			try (Connection branch = DriverManager.getConnection(url + "&branch=f")) {
				run(branch, edits);
				migrate(branch, script);
				String outcome = merge(main, branch, script);
				assertThat(outcome.equals("given up") && edits.equals("select 1"))
					.as("A branch with only a script is given up")
					.isFalse();
				this.outcomes.merge(outcome, 1, Integer::sum);
				Sql.execute(reference, start, writes, outcome.equals("given up") ? "select 1" : edits, script);
				assertThat(content(main)).as(outcome).isEqualTo(content(reference));
			}
		}
		catch (SQLException | RuntimeException | AssertionError ex) {
			this.failures.add("With -Doracle.seed=" + seed + ":\n" + this.story + ex);
		}
	}

	private String undo(int number, String url, Connection main, Connection reference, String script, String writes)
			throws SQLException {
		run(main, "call dolt_branch('f')");
		try (Connection branch = DriverManager.getConnection(url + "&branch=f")) {
			return switch (number % 4) {
				case 0 -> revertScript(main, reference, script, writes);
				case 1 -> revertWrites(url, main, reference, script, writes);
				case 2 -> pickWrites(main, branch, reference, script, writes);
				default -> pickScript(main, branch, reference, script, writes);
			};
		}
	}

	/**
	 * The reverted script runs again at the next start, and must not spoil the writes.
	 */
	private String revertScript(Connection main, Connection reference, String script, String writes)
			throws SQLException {
		migrate(main, script);
		run(main, writes, COMMIT, "call dolt_tag('writes')");
		if (succeeds(main, "dolt_revert('writes~1')", "undo these changes first", "undo their changes",
				"Drop or keep")) {
			migrate(main, script);
			assertSameValues(main, reference, script, writes);
			return "script reverted";
		}
		run(main, "call dolt_revert('writes', 'writes~1')");
		assertThat(content(main)).isEqualTo(content(reference));
		return "script reverted after the writes";
	}

	private String revertWrites(String url, Connection main, Connection reference, String script, String writes)
			throws SQLException {
		run(main, writes, COMMIT, "call dolt_tag('writes')");
		migrate(main, script);
		String outcome = "writes reverted";
		if (!succeeds(main, "dolt_revert('writes')", "dolt_branch('undo'")) {
			run(main, "call dolt_branch('undo', 'writes')");
			try (Connection undo = DriverManager.getConnection(url + "&branch=undo")) {
				run(undo, "call dolt_revert('writes')");
				migrate(undo, script);
			}
			run(main, "call dolt_merge('undo')");
			outcome = "writes reverted on a branch";
		}
		Sql.execute(reference, script);
		assertThat(content(main)).isEqualTo(content(reference));
		return outcome;
	}

	private String pickWrites(Connection main, Connection branch, Connection reference, String script, String writes)
			throws SQLException {
		migrate(branch, script);
		run(branch, writes, COMMIT);
		boolean picked = succeeds(main, "dolt_cherry_pick('f')", "Run the script on main", "Run the same migration");
		migrate(main, script);
		if (!picked) {
			run(main, "call dolt_cherry_pick('f')");
		}
		assertSameValues(main, reference, script, writes);
		return picked ? "writes picked" : "writes picked after the script";
	}

	private String pickScript(Connection main, Connection branch, Connection reference, String script, String writes)
			throws SQLException {
		migrate(branch, script);
		run(main, writes);
		boolean picked = succeeds(main, "dolt_cherry_pick('f')", "Run the script on main");
		if (!picked) {
			migrate(main, script);
		}
		Sql.execute(reference, writes, script);
		assertThat(content(main)).isEqualTo(content(reference));
		return picked ? "script picked" : "script run instead";
	}

	/**
	 * Compare with the script and then the writes, in the columns that do not come and go
	 * with the script. A conversion of y may read an x that was written later.
	 */
	private static void assertSameValues(Connection main, Connection reference, String script, String writes)
			throws SQLException {
		Sql.execute(reference, script, writes);
		for (String table : List.of("a", "b")) {
			String query = "select id, x, z, note" + (script.contains("y + x") ? "" : ", y") + " from " + table
					+ " order by id";
			assertThat(Sql.rows(main, query)).isEqualTo(Sql.rows(reference, query));
		}
	}

	/**
	 * Call a procedure, which may have conflicts or refuse with some advice.
	 */
	private boolean succeeds(Connection side, String call, String... advice) throws SQLException {
		Map<String, List<String>> before = content(side);
		try {
			run(side, "call " + call);
			return true;
		}
		catch (MergeConflictException ex) {
			run(side, "call dolt_merge('--abort')");
		}
		catch (SQLException ex) {
			if (ex.getMessage().startsWith("Nothing to commit")) {
				return true;
			}
			assertThat(ex.getMessage()).containsAnyOf(advice);
		}
		assertThat(content(side)).isEqualTo(before);
		return false;
	}

	private String merge(Connection main, Connection branch, String script) throws SQLException {
		if (merges(main, branch, "Run the script on")) {
			return "merged";
		}
		migrate(main, script);
		if (merges(main, branch, "new branch from main")) {
			return "merged after the script has run on main";
		}
		run(main, "call dolt_branch('-D', 'f')");
		return "given up";
	}

	private boolean merges(Connection main, Connection branch, String advice) throws SQLException {
		Map<String, List<String>> before = content(main);
		try {
			if (this.dice.oneIn(3)) {
				run(main, COMMIT);
				run(branch, "call dolt_merge('main')");
			}
			run(main, "call dolt_merge('f')");
			return true;
		}
		catch (MergeConflictException ex) {
			// the script has updated a row that main has deleted, or the reverse
			assertThat(ex.conflicts()).allMatch((conflict) -> conflict.ours() == null || conflict.theirs() == null);
			run(main, "call dolt_merge('--abort')");
			run(branch, "call dolt_merge('--abort')");
		}
		catch (SQLException ex) {
			assertThat(ex.getMessage()).contains("V2.sql", advice);
		}
		assertThat(content(main)).isEqualTo(before);
		return false;
	}

	private void migrate(Connection side, String script) throws SQLException {
		side.unwrap(HookableConnection.class).migrating(true);
		run(side, "begin", script, "insert into applied values (2, '2', 'V2.sql')", "commit");
		side.unwrap(HookableConnection.class).migrating(false);
		run(side, COMMIT);
	}

	private static String several(int count, Supplier<String> statement) {
		return (count == 0) ? "select 1" : Stream.generate(statement).limit(count).collect(Collectors.joining("; "));
	}

	/**
	 * Return a write that commutes with those of the other side, which has other rows or
	 * columns.
	 */
	private String write(int side) {
		String table = this.dice.of("a", "b");
		int own = 2 * this.dice.below(2) + side;
		return switch (this.dice.below(5)) {
			case 0 -> insert(table, this.names++);
			case 1 -> "delete from " + table + " where id = " + own;
			case 2 -> "update %s set %s = %s where id = %d".formatted(table, (side == 0) ? "x" : "y", value(),
					4 + this.dice.below(2));
			default -> "update %s set %s = %s where id = %d".formatted(table, this.dice.of("x", "y", "z", "note"),
					value(), own);
		};
	}

	private String insert(String table, int id) {
		return "insert into %s (id, x, y, z) values (%d, %s, %s, %s)".formatted(table, id, value(), value(), value());
	}

	private String value() {
		return this.dice.of("0", "1", "2", "3", "null");
	}

	private String statement() {
		String table = this.dice.of("a", "b");
		String where = this.dice.oneIn(4) ? ""
				: " where " + condition() + (this.dice.oneIn(3) ? this.dice.of(" and ", " or ") + condition() : "");
		String value = this.dice.of("2", "{t}.{c} + 1", "{t}.{c} * {t}.{c}", "coalesce({t}.{c}, 0)", "{t}.{c}",
				"(select {c} from {o} where id = {t}.{c})", "(select count(*) from {o} where {c} = 1)");
		String sql = switch (this.dice.below(9)) {
			case 0 -> "delete from {t} where " + condition();
			case 1 -> "create table {n} (id int primary key, v int); insert into {n} select id, " + value + " from {t}"
					+ where;
			case 2, 3 -> "alter table {t} add {n} int default 0; update {t} set {n} = " + value + where;
			case 4 -> "update {t} set {c} = p.{c} from {o} p where p.id = {t}.{c} and p.{c} > 1";
			case 5 -> "alter table {t} alter y type bigint using y + " + this.dice.of("1", "x");
			default -> "update {t} set {c} = " + value + where;
		};
		return Pattern.compile("\\{c}")
			.matcher(sql)
			.replaceAll((match) -> this.dice.of("x", "y", "z"))
			.replace("{t}", table)
			.replace("{o}", table.equals("a") ? "b" : "a")
			.replace("{n}", "n" + this.names++);
	}

	private String condition() {
		return this.dice.of("{c} = 1", "{c} > 1", "{c} is null", "{c} < {c}",
				"{c} in (select id from {o} where {c} = 2)",
				"not exists (select * from {o} where {o}.id = {t}.{c} and {o}.{c} > 0)");
	}

	private void run(Connection side, String... statements) throws SQLException {
		this.story.append(Sql.rows(side, "select active_branch()"))
			.append(' ')
			.append(String.join("; ", statements))
			.append('\n');
		Sql.execute(side, statements);
	}

	private static Map<String, List<String>> content(Connection connection) throws SQLException {
		Map<String, List<String>> content = new TreeMap<>();
		for (String table : Sql.rows(connection,
				"select tablename from pg_tables where schemaname = 'public' and tablename <> 'applied'")) {
			content.put(table, Sql.rows(connection, "select * from " + table + " order by id"));
		}
		return content;
	}

}
