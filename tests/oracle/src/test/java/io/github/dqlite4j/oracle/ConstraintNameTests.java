package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests that a violated constraint has the SQLState and name that PostgreSQL gives it.
 */
@Tag("slow")
class ConstraintNameTests {

	private static final String SCHEMA = """
			create table team (id serial primary key, code text unique, a int, b int, unique (a, b));
			create table u (id bigint primary key, mail text, nick text, n int not null default 0 check (n >= 0),
				m int check ("m" > 0), price numeric(8,2) check (price * 2 < 100), team int, boss bigint references u,
				constraint uk_mail unique (mail), constraint Small check (n < 100), check (m <> n),
				constraint fk_team foreign key (team) references team);
			create unique index by_nick on u (lower(nick));
			create unique index one_chief on u (team) where n = 7;
			create table desk (id int primary key, team int references team on delete cascade, a int, b int, n int check (n >= 0));
			alter table desk add constraint FK_Pair foreign key (a, b) references team (a, b);
			alter table desk add unique (n);
			create table lamp (desk int references desk);
			create table span (a int constraint uq unique check (a > 0), b int, check (a < b), team int constraint fk_span references team);
			create table seat (team int references team on delete restrict);
			create table late (team int references team deferrable initially deferred,
				u bigint constraint late_user references u deferrable initially deferred);
			create table before_rename (id int unique);
			alter table before_rename rename to renamed;
			create table orphan (team int, u bigint references u);
			insert into orphan values (99, null);
			alter table orphan add foreign key (team) references team not valid;
			insert into renamed values (1);
			insert into team values (1, 'a', 1, 1), (2, 'b', 2, 2), (3, 'c', 3, 3), (4, 'd', 4, 4), (5, 'e', 5, 5);
			insert into u (id, mail, nick, team, n, boss) values (1, 'a', 'a', 1, 7, null), (2, 'b', 'b', null, 0, 1);
			insert into desk values (1, 2, 3, 3, 1);
			insert into lamp values (1);
			insert into seat values (4);
			insert into late values (5, null)""";

	private static final String CASES = """
			insert into u (id) values (1) | 23505 | duplicate key value violates unique constraint "u_pkey"
			insert into team (id) values (1) | 23505 | "team_pkey"
			insert into u (id, mail) values (3, 'a') | 23505 | "uk_mail"
			update team set code = 'a' | 23505 | "team_code_key"
			update team set a = 1, b = 1 where id = 2 | 23505 | "team_a_b_key"
			insert into u (id, nick) values (3, 'A') | 23505 | "by_nick"
			insert into u (id, team, n) values (3, 1, 7) | 23505 | "one_chief"
			insert into desk (id, n) values (2, 1) returning id | 23505 | "desk_n_key"
			insert into renamed values (1) | 23505 | "before_rename_id_key"
			update u set n = -1 | 23514 | new row for relation "u" violates check constraint "u_n_check"
			update desk set n = -1 | 23514 | "desk_n_check"
			update u set m = -1 | 23514 | "u_m_check"
			update u set m = 7 | 23514 | "u_check"
			update u set price = 60 | 23514 | "u_price_check"
			update u set n = 100 | 23514 | "small"
			insert into span (a) values (0) | 23514 | "span_a_check"
			insert into span (a, b) values (2, 1) | 23514 | "span_check"
			update u set n = null | 23502 | null value in column "n" of relation "u" violates not-null constraint
			insert into lamp values (9) | 23503 | "lamp_desk_fkey"
			insert into u (id, team) values (3, 9) | 23503 | insert or update on table "u" violates foreign key constraint "fk_team"
			insert into u (id, team, boss) values (3, 1, 9) returning * | 23503 | "u_boss_fkey"
			insert into u (id, boss, team) values (3, 4, 1), (4, 3, 9) | 23503 | "fk_team"
			insert into u (id) values (2) on conflict (id) do update set team = 9 | 23503 | "fk_team"
			with w as (update u set team = 9 returning id) select * from w | 23503 | "fk_team"
			update desk set b = 1 | 23503 | "fk_pair"
			update orphan set u = 9 | 23503 | "orphan_u_fkey"
			delete from team where id = 1 | 23503 | update or delete on table "team" violates foreign key constraint "fk_team" on table "u"
			delete from team where id = 2 | 23503 | "lamp_desk_fkey" on table "lamp"
			update team set a = 9 where id = 3 | 23503 | update or delete on table "team" violates foreign key constraint "fk_pair"
			delete from team where id = 4 | 23503 | "seat_team_fkey"
			delete from u where id = 1 | 23503 | "u_boss_fkey" on table "u"
			delete from team where id = 5 | 23503 | violates foreign key constraint "late_team_fkey"
			insert into late values (1, 9) | 23503 | "late_user"
			""";

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void expectationsAreThoseOfPostgreSql() throws Exception {
		try (PostgreSql server = new PostgreSql();
				Database oracle = server.createDatabase();
				Connection connection = oracle.connect()) {
			connection.setAutoCommit(true);
			Sql.execute(connection, SCHEMA);
			checkCases(connection);
			checkBatch(connection);
		}
	}

	@Test
	void listsChecksThatSqliteGivesOneName() throws SQLException {
		try (Connection connection = connect("")) {
			Sql.execute(connection, "create table pair (b int constraint positive check (b > 0) check (b < 10))");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(connection, "insert into pair values (11)"))
				.withMessageEndingWith("it is among the constraints positive, pair_b_check");
		}
	}

	@Test
	void violationsHaveTheirNames() throws SQLException {
		for (String options : new String[] { "", "?abortOnError=false" }) {
			try (Connection connection = connect(options)) {
				checkCases(connection);
				checkBatch(connection);
			}
		}
	}

	private static void checkCases(Connection connection) throws SQLException {
		SoftAssertions softly = new SoftAssertions();
		for (String line : CASES.lines().toList()) {
			String[] parts = line.split(" \\| ");
			for (boolean alone : new boolean[] { false, true }) {
				connection.setAutoCommit(alone);
				SQLException failure = catchThrowableOfType(SQLException.class, () -> {
					Sql.execute(connection, parts[0]);
					connection.commit();
				});
				softly.assertThat(failure.getSQLState() + failure.getMessage())
					.as(parts[0])
					.startsWith(parts[1])
					.contains(parts[2]);
				softly.assertThat(failure.getSuppressed()).as(parts[0]).isEmpty();
				if (!alone) {
					connection.rollback();
				}
			}
		}
		softly.assertAll();
	}

	private static void checkBatch(Connection connection) throws SQLException {
		for (int size : new int[] { 2, 5, 40 }) {
			try (PreparedStatement insert = connection
				.prepareStatement("insert into u (id, boss, team) values (?, ?, ?)")) {
				for (int i = 0; i < size; i++) {
					insert.setInt(1, 3 + i);
					insert.setInt(2, 2 + i);
					insert.setInt(3, (i == 1) ? 9 : 1);
					insert.addBatch();
				}
				assertThatThrownBy(insert::executeBatch).hasMessageContaining("\"fk_team\"");
			}
		}
		assertThat(Sql.number(connection, "select count(*) from u")).isEqualTo(2);
	}

	@Test
	void searchLeavesNothingInTheTransaction() throws SQLException {
		try (Connection connection = connect("?abortOnError=false")) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "insert into u (id) values (3)");
			for (int i = 0; i < 3; i++) {
				assertThatThrownBy(() -> Sql.execute(connection, "insert into u (id, team) values (4, 9)"))
					.hasMessageStartingWith("FOREIGN KEY constraint failed (787)")
					.hasMessageContaining("\"fk_team\"");
			}
			connection.commit();
			assertThat(Sql.rows(connection, "select id from u order by id")).containsExactly("1", "2", "3");
			assertThat(Sql.rows(connection, "select name from sqlite_temp_schema")).isEmpty();
		}
	}

	@Test
	void searchDoesNotForgetADeferredViolation() throws SQLException {
		try (Connection connection = connect("?abortOnError=false")) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "insert into late values (1, 9)");
			assertThatThrownBy(() -> Sql.execute(connection, "update u set team = 9"))
				.hasMessageContaining("\"fk_team\"");
			assertThatThrownBy(connection::commit).hasMessageContaining("\"late_user\"");
		}
	}

	@Test
	void keyThatTheTransactionHasDeferredHasItsName() throws SQLException {
		try (Connection connection = connect("")) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "alter table u alter constraint fk_team deferrable", "set constraints all deferred",
					"update u set team = 9");
			assertThatThrownBy(connection::commit).hasMessageContaining("\"fk_team\"");
		}
	}

	@Test
	void violationByATriggerNamesTheConstraintOfTheOtherTable() throws SQLException {
		try (Connection connection = connect("")) {
			Sql.execute(connection, "create trigger copy after insert on seat begin insert into lamp values (9); end");
			assertThatThrownBy(() -> Sql.execute(connection, "insert into seat values (1)"))
				.hasMessageContaining("\"lamp_desk_fkey\"");
		}
	}

	@Test
	void constraintsThatCannotBeToldApartAreListed() throws SQLException {
		try (Connection connection = connect("")) {
			Sql.execute(connection, "create unique index one_deputy on u (team) where n = 8");
			assertThatThrownBy(() -> Sql.execute(connection, "update u set team = 1, n = 8")).hasMessage(
					"UNIQUE constraint failed: u.team (2067): it is among the constraints one_chief, one_deputy");
		}
	}

	private static Connection connect(String options) throws SQLException {
		Connection connection = DriverManager.getConnection(SharedNode.createDatabase() + options);
		Sql.execute(connection, SCHEMA);
		return connection;
	}

}
