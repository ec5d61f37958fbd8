package io.github.dqlite4j.definitions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for what a program sees of translated definitions: values, keys and metadata.
 */
@Isolated("changes the time zone")
@RestoresTimeZone
class DeclaredMeaningTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private static final String FUNCTION = "create function touch() returns trigger as "
			+ "$$ begin new.changed := now(); return new; end $$ language plpgsql";

	@Test
	void timesAreInTheZoneOfTheApplication() throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kathmandu"));
		Connection connection = node.connect();
		execute(connection, FUNCTION,
				"create table t (n int, created timestamp default now(), changed timestamp, "
						+ "edited datetime on update now(), moment timestamptz default now(), "
						+ "utc timestamp default (now() at time zone 'utc'))",
				"create trigger stamp before update on t for each row execute function touch()");
		Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
		execute(connection, "insert into t (n) values (1)", "update t set n = 2");
		Instant after = Instant.now();
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select * from t")) {
			row.next();
			for (String column : List.of("created", "changed", "edited")) {
				LocalDateTime time = row.getObject(column, LocalDateTime.class);
				assertThat(time.toInstant(ZoneOffset.of("+05:45"))).as(column).isBetween(before, after);
				assertThat(finds(connection, column, time)).as(column).isTrue();
			}
			assertThat(row.getObject("moment", OffsetDateTime.class).toInstant()).isBetween(before, after);
			assertThat(row.getObject("utc", LocalDateTime.class).toInstant(ZoneOffset.UTC)).isBetween(before, after);
		}
	}

	private static boolean finds(Connection connection, String column, Object value) throws SQLException {
		try (PreparedStatement query = connection.prepareStatement("select 1 from t where " + column + " = ?")) {
			query.setObject(1, value);
			return query.executeQuery().next();
		}
	}

	@Test
	void generatedUuidIsAKey() throws SQLException {
		Connection connection = node.connect();
		execute(connection, "create table t (id uuid primary key default gen_random_uuid(), n int)");
		try (PreparedStatement insert = connection.prepareStatement("insert into t (n) values (1)",
				new String[] { "id" })) {
			insert.executeUpdate();
			ResultSet keys = insert.getGeneratedKeys();
			keys.next();
			UUID id = keys.getObject(1, UUID.class);
			assertThat(id.version()).isEqualTo(4);
			assertThat(id.variant()).isEqualTo(2);
			assertThat(finds(connection, "id", id)).isTrue();
		}
	}

	@Test
	void batchesSetTheTime() throws SQLException {
		Connection connection = node.connect();
		execute(connection, FUNCTION, "create table t (n int, changed timestamp not null)",
				"create trigger stamp before insert or update on t for each row execute function touch()");
		for (String sql : List.of("insert into t (changed, n) values (?, ?)", "update t set changed = ? where n = ?")) {
			try (PreparedStatement write = connection.prepareStatement(sql)) {
				for (int n = 1; n <= 3; n++) {
					write.setObject(1, LocalDateTime.of(2000, 1, n, 0, 0));
					write.setInt(2, n);
					write.addBatch();
				}
				assertThat(write.executeBatch()).hasSize(3);
			}
			assertThat(rows(connection, "select n from t where changed > '2020-01-01'")).containsExactly("1", "2", "3");
		}
	}

	@Test
	void versionsFollowEnumsAndTimeTriggers() throws SQLException {
		Connection connection = node.connect("?versions=true");
		execute(connection, FUNCTION, "create type mood as enum ('sad')",
				"create table t (id int primary key, a mood, changed timestamp)",
				"create trigger stamp before update on t for each row execute function touch()",
				"insert into t values (1, 'sad', null)", "call dolt_commit('-Am', 'first')",
				"alter type mood rename value 'sad' to 'low'", "update t set id = 1",
				"call dolt_commit('-Am', 'renamed')", "drop type mood cascade", "call dolt_commit('-Am', 'dropped')");
		assertThat(rows(connection, "select a, changed is null from t as of 'HEAD~1'")).containsExactly("low|f");
		execute(connection, "call dolt_reset('--hard', 'HEAD~2')", "alter type mood add value 'fine'",
				"insert into t (id, a) values (2, 'fine')");
		assertThat(rows(connection, "select a, changed from t order by a")).containsExactly("sad|null", "fine|null");
	}

	@Test
	void metadataHasTheDeclaredTypes() throws SQLException {
		Connection connection = node.connect();
		execute(connection, "create type print_size as enum ('s')", FUNCTION);
		execute(node.connect(), "create table t (a timestamp(3) with time zone, b print_size, c enum('x'), d oid, "
				+ "e bigint(20) unsigned, f varchar(9) character set utf8, g time(0) without time zone, key k (f))");
		assertThat(read(connection.getMetaData().getColumns(null, null, "t", null), "TYPE_NAME", "DATA_TYPE",
				"DECIMAL_DIGITS"))
			.containsExactly("timestamp with time zone|2014|3", "print_size|12|null", "ENUM|12|null", "OID|2004|null",
					"bigint unsigned|-5|0", "varchar|12|null", "time without time zone|92|0");
		assertThat(read(connection.getMetaData().getIndexInfo(null, null, "t", false, false), "INDEX_NAME"))
			.containsExactly("k");
		assertThat(read(connection.getMetaData().getTables(null, null, null, new String[] { "TABLE" }), "TABLE_NAME"))
			.containsExactly("t");
	}

	private static List<String> read(ResultSet result, String... columns) throws SQLException {
		List<String> rows = new ArrayList<>();
		while (result.next()) {
			List<String> values = new ArrayList<>();
			for (String column : columns) {
				values.add(result.getString(column));
			}
			rows.add(String.join("|", values));
		}
		return rows;
	}

	@Test
	void raisedErrorsHaveTheirStates() throws SQLException {
		Connection connection = node.connect();
		execute(connection, "create table t (n int)",
				"create function f() returns trigger as $$ begin if new.n = 1 then raise 'one'; end if; raise check_violation; end $$ language plpgsql",
				"create trigger f before insert on t for each row execute function f()");
		Map.of("insert into t values (1)", "P0001", "insert into t values (2)", "23514",
				"do $$ begin raise 'no' using errcode = '0A000'; end $$", "0A500")
			.forEach((sql, state) -> assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> execute(connection, sql))
				.extracting(SQLException::getSQLState)
				.isEqualTo(state));
	}

	@Test
	void aPreparedQueryOfTheCatalogSeesNewLabels() throws SQLException {
		Connection connection = node.connect();
		execute(connection, "create type mood as enum ('ok')");
		try (PreparedStatement query = connection.prepareStatement("select 1 from pg_enum where enumlabel = ?")) {
			query.setString(1, "sad");
			assertThat(query.executeQuery().next()).isFalse();
			execute(connection, "alter type mood add value 'sad'");
			assertThat(query.executeQuery().next()).isTrue();
		}
	}

	@Test
	void aLiteralContinuesOnTheNextLine() throws SQLException {
		Connection connection = node.connect();
		execute(connection, "create table t (a text default 'a'\n'b', b text)",
				"insert into t (b) values ('c' -- more\n 'd')");
		assertThat(Sql.rows(connection, "select a, b, 'e'\n'f' from t")).containsExactly("ab|cd|ef");
	}

	@Test
	void primaryKeyKeepsItsName() throws SQLException {
		Connection connection = node.connect();

		execute(connection, "create table t (id serial primary key, a bit(1))", "alter table t rename to u");
		assertThat(Sql.rows(connection, "select conname from pg_constraint")).containsExactly("t_pkey");
	}

}
