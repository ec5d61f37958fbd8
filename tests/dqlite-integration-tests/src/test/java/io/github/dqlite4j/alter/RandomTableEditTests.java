package io.github.dqlite4j.alter;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.sqlite.SchemaFunctions;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs random histories of definitions and writes on two databases. In the second, each
 * ALTER TABLE also converts the column {@code z}, so the table is rebuilt where the first
 * is edited in place.
 */
@Tag("slow")
class RandomTableEditTests {

	private static final long SEED = Long.getLong("dqlite.test.seed", 1);

	private static final int HISTORIES = Integer.getInteger("dqlite.test.histories", 10);

	private static final int STEPS = 40;

	private static final String REBUILD = "alter z type int using z + 0";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private final List<String> numbers = new ArrayList<>();

	private final List<String> texts = new ArrayList<>();

	private final List<String> history = new ArrayList<>();

	private Random random;

	private int edits;

	@Test
	void editEqualsTheRebuildThatItReplaces(@TempDir Path directory) throws Exception {
		for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
			this.random = new Random(seed);
			try (Connection edited = connect(); Connection rebuilt = connect()) {
				edited.unwrap(HookableConnection.class)
					.watch((step) -> this.edits += step.sql().startsWith("UPDATE main.sqlite_schema") ? 1 : 0);
				compare(edited, rebuilt, seed);
				Path file = directory.resolve(seed + ".db");
				new DatabaseBackup(new Cluster(DqliteUrl.parse(edited.getMetaData().getURL())), BackupListener.NONE)
					.run(file);
				try (Connection plain = SchemaFunctions.openFile(file)) {
					assertThat(stored(plain)).as("backup, seed %s", seed).isEqualTo(stored(rebuilt));
				}
			}
		}
		assertThat(this.edits).isGreaterThan(HISTORIES * 5);
	}

	private static Connection connect() throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/" + UUID.randomUUID());
	}

	private void compare(Connection edited, Connection rebuilt, long seed) throws SQLException {
		this.history.clear();
		String tables = tables();
		this.history.add(tables);
		Sql.execute(edited, tables);
		Sql.execute(rebuilt, tables);
		for (int step = 0; step < STEPS; step++) {
			int kind = this.random.nextInt(10);
			String statement = (kind < 4) ? write() : (kind < 5) ? addition(step) : (kind < 6) ? single(step)
					: "alter table t " + action(step) + (this.random.nextBoolean() ? "" : ", " + action(STEPS + step));
			String twin = (kind < 5) ? statement : statement + ((kind < 6) ? "; alter table t " : ", ") + REBUILD;
			boolean undone = this.random.nextInt(8) == 0;
			this.history.add(statement + (undone ? " -- rolled back" : ""));
			String story = "seed " + seed + ":\n" + String.join(";\n", this.history);
			// which of several violated constraints is named depends on the order of the
			// checks
			int digits = statement.matches("alter table t .*, (add|alter|drop) .*") ? 2 : 5;
			assertThat(outcome(edited, statement, undone)).as(story)
				.startsWith(outcome(rebuilt, twin, undone).substring(0, digits));
			assertThat(stored(edited)).as(story).isEqualTo(stored(rebuilt)).contains("ok");
			assertThat(metadata(edited)).as(story).isEqualTo(metadata(rebuilt));
		}
	}

	private String tables() {
		this.numbers.clear();
		this.numbers.addAll(List.of("a", "b"));
		this.texts.clear();
		this.texts.addAll(List.of("s", "u"));
		String key = pick("id serial primary key", "id int primary key", "id integer primary key", "id int");
		return """
				create type mood as enum ('x', 'y');
				create table p (id int primary key);
				insert into p values (1), (2), (3);
				create table log (id int);
				create table t (%s, z int, a smallint %s, s varchar(2) %s, b int %s, u varchar(3) %s, m mood, d numeric(3, 1)%s)%s;
				create index on t (m %s);
				create trigger note after update on t begin insert into log values (new.id); end;
				insert into t (id, a, s, b, u, m, d) values (1, 1, 'a', 2, 'b', 'x', 1.5), (2, 2, 'b', 3, 'c', 'y', 2)"""
			.formatted(key, pick("", "unique", "default 1", "references p on delete cascade"),
					pick("", "unique", "not null", "default 'd'"), pick("", "unique", "check (b > 0)"),
					pick("", "unique", "collate nocase unique"),
					pick("", ", unique (b, s)", ", g int generated always as (a + 1) stored",
							", unique (a), unique (u, a)"),
					(key.equals("id int primary key") && this.random.nextBoolean()) ? " without rowid" : "",
					pick("", "desc", ", a"))
				+ ((key.contains("primary") && this.random.nextBoolean())
						? "; create table c (t_id int references t on delete cascade); insert into c values (1)" : "");
	}

	private String write() {
		int id = 1 + this.random.nextInt(12);
		String column = column();
		return switch (this.random.nextInt(6)) {
			case 0 -> pick("delete from t where id = " + id, "delete from p where id = 3");
			case 1 -> "update t set " + column + " = " + pick(value(column), "null") + " where id = " + id;
			case 2 -> "update t set " + pick("m = 'x'", "m = 'v'", "m = 'w'", "d = 123.4") + " where id = " + id;
			default -> "insert into t (id, " + column + ") values (" + id + ", " + value(column) + ")";
		};
	}

	/**
	 * This leaves rows that lack the column, in both databases.
	 */
	private String addition(int step) {
		String column = "c" + step;
		boolean number = this.random.nextBoolean();
		(number ? this.numbers : this.texts).add(column);
		return "alter table t add " + column + (number ? " smallint" : " varchar(9)")
				+ pick("", " default " + value(column), " not null default " + value(column))
				+ pick("", "; create index on t (" + column + ")");
	}

	/**
	 * Return a statement that takes no further action.
	 */
	private String single(int step) {
		String column = column();
		return pick("alter type mood add value " + pick("'v'", "'w'") + pick("", " before 'y'"),
				"alter table t rename constraint " + constraint() + " to r" + step,
				"alter table t rename " + column + " to passing; alter table t rename passing to " + column,
				"alter table t rename to passing; alter table passing rename to t",
				"alter index t_m_idx rename to passing; alter index passing rename to t_m_idx");
	}

	private String action(int step) {
		String column = column();
		String number = pick(this.numbers.toArray(String[]::new));
		String type = this.numbers.contains(column) ? pick("int", "bigint")
				: pick("varchar(" + (9 + step) + ")", "text");
		return switch (this.random.nextInt(12)) {
			case 0, 1 -> "alter " + column + " set default " + value(column);
			case 2 -> "alter " + column + pick(" drop default", " set not null", " drop not null");
			case 3, 4 ->
				"alter " + column + " type " + type + (this.numbers.contains(column) ? "" : pick("", " collate \"C\""))
						+ pick("", " using " + column + "::" + type);
			case 5 -> pick("alter d type numeric(6, 1)", "alter m type text", "alter m set default 'y'");
			case 6 -> "add foreign key (" + number + ") references p" + pick("", " on delete set null", " not valid");
			case 7 -> "add check (" + number + pick(" > 1)", " < 5)", " is not null)");
			case 8 -> pick("add n" + step + " int default 2", "add unique (" + column + ")");
			default -> "drop constraint " + constraint();
		};
	}

	private String constraint() {
		return pick("t_a_key", "t_s_key", "t_b_key", "t_u_key", "t_b_s_key", "t_u_a_key", "t_b_check", "t_a_check",
				"t_a_fkey", "t_b_fkey");
	}

	private String column() {
		return pick((this.random.nextBoolean() ? this.numbers : this.texts).toArray(String[]::new));
	}

	private String value(String column) {
		return this.numbers.contains(column) ? pick("1", "2", "3", "4", "7") : pick("'a'", "'B'", "'c'", "'f'", "'e'");
	}

	private String pick(String... choices) {
		return choices[this.random.nextInt(choices.length)];
	}

	private static String outcome(Connection connection, String statement, boolean undone) throws SQLException {
		connection.setAutoCommit(!undone);
		try {
			Sql.execute(connection, statement);
			return "00000";
		}
		catch (SQLException ex) {
			return ex.getSQLState();
		}
		finally {
			if (undone) {
				connection.rollback();
				connection.setAutoCommit(true);
			}
		}
	}

	private static List<String> stored(Connection connection) throws SQLException {
		List<String> content = new ArrayList<>(Sql.rows(connection, "pragma integrity_check"));
		for (String query : List.of("select * from t order by id, z", "select * from log", "select * from p",
				"select name, replace(sql, ' ', '') from sqlite_schema order by name")) {
			content.addAll(Sql.rows(connection, "/* verbatim */ " + query));
		}
		return content;
	}

	private static List<String> metadata(Connection connection) throws SQLException {
		List<String> content = new ArrayList<>();
		for (ResultSet each : List.of(connection.getMetaData().getColumns(null, null, "t", "%"),
				connection.getMetaData().getImportedKeys(null, null, "t"))) {
			try (ResultSet rows = each) {
				while (rows.next()) {
					for (int i = 2; i <= rows.getMetaData().getColumnCount(); i++) {
						content.add(rows.getString(i));
					}
				}
			}
		}
		content.addAll(Sql.rows(connection, "select constraint_name, constraint_type"
				+ " from information_schema.table_constraints where table_name = 't' order by 1"));
		return content;
	}

}
