package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What schemas mean across transactions and connections, and in the metadata. The other
 * cases are in {@code answers/schemas.txt}.
 */
@Tag("slow")
class SchemaTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void start() {
		url = "jdbc:dqlite://" + nodes.single().address() + "/schemas_";
	}

	@Test
	void theEndOfATransactionDecidesOnThePath() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "path")) {
			Sql.execute(connection, "create schema a", "create schema b", "set local search_path to a");
			assertThat(connection.getSchema()).isEqualTo("public");
			connection.setAutoCommit(false);
			Sql.execute(connection, "set search_path to missing, a", "set local search_path to b");
			assertThat(connection.getSchema()).isEqualTo("b");
			connection.commit();
			assertThat(connection.getSchema()).isEqualTo("a");
			Sql.execute(connection, "set schema 'b'");
			connection.rollback();
			assertThat(connection.getSchema()).isEqualTo("a");
		}
	}

	@Test
	void aPreparedStatementNoticesAnotherPathAndAMovedTable() throws SQLException {
		Sql.execute(url + "moved", "create schema a", "create schema b", "create table a.t (n int)");
		try (Connection connection = DriverManager.getConnection(url + "moved");
				PreparedStatement insert = connection.prepareStatement("insert into t values (1)")) {
			connection.setSchema("a");
			assertThat(insert.executeUpdate()).isOne();
			connection.setSchema("b");
			assertThatExceptionOfType(SQLException.class).isThrownBy(insert::executeUpdate)
				.withMessageContaining("only a.t");
			Sql.execute(url + "moved", "alter table a.t set schema b");
			assertThat(insert.executeUpdate()).isOne();
			Sql.execute(url + "moved", "alter table b.t set schema a");
			insert.addBatch();
			assertThatExceptionOfType(SQLException.class).isThrownBy(insert::executeBatch)
				.withMessageContaining("only a.t");
		}
	}

	@Test
	void theMetadataHasTheSchemas() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "metadata")) {
			Sql.execute(connection, "create schema a_b", "create table p (id int primary key)",
					"create table a_b.c (p int references p)");
			DatabaseMetaData metadata = connection.getMetaData();
			assertThat(column(metadata.getSchemas(), "TABLE_SCHEM")).containsExactly("a_b", "public");
			assertThat(column(metadata.getTables(null, "a\\_b", "%", null), "TABLE_NAME")).containsExactly("c");
			assertThat(column(metadata.getTables(null, "public", "_", null), "TABLE_NAME")).containsExactly("p");
			assertThat(column(metadata.getColumns(null, null, "c", "%"), "TABLE_SCHEM")).containsExactly("a_b");
			assertThat(column(metadata.getExportedKeys(null, "public", "p"), "FKTABLE_SCHEM")).containsExactly("a_b");
		}
	}

	/**
	 * The model has a table for each schema and name, as PostgreSQL does. Only a second
	 * table of a name may be refused.
	 */
	@Test
	void randomStatementsNeverReachATableOfAnotherSchema() throws SQLException {
		Random random = new Random(Long.getLong("dqlite.test.seed", 1));
		List<String> schemas = List.of("public", "a", "b");
		Map<String, Integer> model = new HashMap<>();
		try (Connection first = DriverManager.getConnection(url + "model");
				Connection second = DriverManager.getConnection(url + "model")) {
			Sql.execute(first, "create schema a", "create schema b");
			for (int step = Integer.getInteger("dqlite.test.cases", 300); step > 0; step--) {
				Connection connection = random.nextBoolean() ? first : second;
				String schema = schemas.get(random.nextInt(3));
				String name = random.nextBoolean() ? "t" : "a";
				String table = schema + "." + name;
				String other = schemas.get(random.nextInt(3));
				boolean byPath = !schema.equals("public") && random.nextBoolean();
				Sql.execute(connection, "set search_path to " + (byPath ? schema : other));
				String written = byPath ? name : table;
				boolean exists = model.containsKey(table);
				switch (random.nextInt(5)) {
					case 0 -> {
						boolean free = exists || model.keySet().stream().noneMatch((each) -> each.endsWith("." + name));
						if (runs(connection, "create table if not exists " + written + " (n int)", free)) {
							model.putIfAbsent(table, 0);
						}
					}
					case 1 -> {
						Sql.execute(connection, "drop table if exists " + written);
						model.remove(table);
					}
					case 2 -> {
						if (runs(connection, "alter table " + written + " set schema " + other, exists)) {
							model.put(other + "." + name, model.remove(table));
						}
					}
					default -> {
						if (runs(connection, "insert into " + written + " values (1)", exists)) {
							model.merge(table, 1, Integer::sum);
						}
					}
				}
				for (Map.Entry<String, Integer> each : model.entrySet()) {
					assertThat(Sql.rows(second, "select count(*) from " + each.getKey()))
						.containsExactly(each.getValue().toString());
				}
			}
		}
	}

	private static boolean runs(Connection connection, String sql, boolean expected) throws SQLException {
		if (expected) {
			Sql.execute(connection, sql);
		}
		else {
			assertThatExceptionOfType(SQLException.class).as(sql)
				.isThrownBy(() -> Sql.execute(connection, sql))
				.satisfies((ex) -> assertThat(ex.getSQLState()).startsWith("42"));
		}
		return expected;
	}

	private static List<String> column(ResultSet rows, String label) throws SQLException {
		List<String> values = new ArrayList<>();
		while (rows.next()) {
			values.add(rows.getString(label));
		}
		return values;
	}

}
