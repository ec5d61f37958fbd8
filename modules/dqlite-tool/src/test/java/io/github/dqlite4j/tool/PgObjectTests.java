package io.github.dqlite4j.tool;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.util.PGInterval;
import org.postgresql.util.PGobject;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A test of the JDBC driver. It is in this module because that has PostgreSQL's driver.
 */
class PgObjectTests {

	private static final String CASES = """
			jsonb ; {"b":2} ; jsonb_build_object('x', ?) -> 'x' ->> 'b' = '2'
			json ; {"b":2} ; jsonb_typeof(to_jsonb(?)) = 'object'
			jsonb ; {"b":2} ; (doc || ?) ->> 'b' = '2'
			jsonb ; {"a":1} ; doc @> ?
			jsonb ; {"a":1} ; doc = ?::jsonb
			bool ; t ; ? = true
			int8 ; 9 ; ? < 10
			float8 ; 9.5 ; ? < 10
			numeric ; 0.1 ; ? + 0.2 = 0.3
			date ; 2024-03-01 ; ? + 1 = date '2024-03-02'
			timestamptz ; 2024-03-01 12:00+02 ; seen = ?
			bytea ; \\x00ff ; length(?) = 2
			mood ; glad ; ? = 'glad'
			""";

	@Test
	void hasTheTypeThatItNames(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/objects")) {
			Sql.execute(connection, "create table t (doc jsonb, seen timestamptz)");
			Sql.execute(connection, "insert into t values ('{\"a\":1}', '2024-03-01 10:00Z')");
			for (String line : CASES.lines().toList()) {
				String[] fields = line.split(" ; ");
				PGobject object = new PGobject();
				object.setType(fields[0]);
				object.setValue(fields[1]);
				try (PreparedStatement query = connection.prepareStatement("select 1 from t where " + fields[2])) {
					query.setObject(1, object, Types.OTHER);
					assertThat(query.executeQuery().next()).as(line).isTrue();
				}
			}
		}
	}

	@Test
	void isBoundAsItsText(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/objects");
				PreparedStatement insert = connection
					.prepareStatement("insert into t values (?, date '2024-03-01' + ?::interval)")) {
			Sql.execute(connection, "create table t (doc jsonb, due date)");
			PGobject json = new PGobject();
			json.setType("jsonb");
			insert.setObject(1, json);
			insert.setObject(2, new PGInterval("2 days"));
			insert.execute();
			json.setValue("{\"a\": 1}");
			insert.setObject(1, json, Types.OTHER);
			insert.execute();
			assertThat(Sql.number(connection, "select count(*) from t where doc is null and due = '2024-03-03'"))
				.isOne();
			assertThat(Sql.number(connection, "select count(*) from t where doc ->> 'a' = '1'")).isOne();
			json.setValue("{");
			insert.setObject(1, json);
			assertThatExceptionOfType(SQLException.class).isThrownBy(insert::execute)
				.withMessageContaining("is not JSON");
		}
	}

}
