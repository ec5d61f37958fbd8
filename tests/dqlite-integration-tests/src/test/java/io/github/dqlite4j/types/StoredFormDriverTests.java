package io.github.dqlite4j.types;

import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests {@code real}, {@code char(n)} and {@code inet} in the methods of JDBC, and with a
 * leader that has no forms. Their SQL is in {@code answers/forms.txt}.
 */
class StoredFormDriverTests {

	private static final String HOST = "create table host (code char(3) primary key, load real default 0.1, ip inet, n real default 0)";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Test
	void batchesAreConvertedAndKeysArePadded() throws SQLException {
		try (Connection connection = DriverManager.getConnection(node.url("batches"))) {
			Sql.execute(connection, HOST);
			try (PreparedStatement insert = connection.prepareStatement("insert into host values (?, ?, ?)",
					Statement.RETURN_GENERATED_KEYS)) {
				for (Object load : List.of(4.2, 4.2f, new BigDecimal("4.2"), "4.2")) {
					insert.setString(1, load.getClass().getSimpleName().charAt(0) + " ");
					insert.setObject(2, load);
					insert.setString(3, "0::01");
					insert.addBatch();
				}
				insert.executeBatch();
				assertThat(column(insert.getGeneratedKeys(), "code")).containsExactly("D  ", "F  ", "B  ", "S  ");
			}
			assertThat(Sql.rows(connection, "/* verbatim */ select distinct length(code), load, ip from host"))
				.containsExactly("1|4.199999809265137|::1");
		}
	}

	@Test
	void realIsReadAsItIsPrinted() throws SQLException {
		try (Connection connection = DriverManager.getConnection(node.url("reads"));
				Statement statement = connection.createStatement()) {
			statement.execute(HOST);
			ResultSet row = statement.executeQuery("insert into host (code) values ('a') returning load");
			row.next();
			assertThat(List.of(row.getObject(1), row.getString(1), row.getDouble(1), row.getBigDecimal(1)))
				.containsExactly(0.1f, "0.1", 0.1, new BigDecimal("0.1"));
		}
	}

	@Test
	void metadataDoesNotShowTheMark() throws SQLException {
		try (Connection connection = DriverManager.getConnection(node.url("metadata"))) {
			Sql.execute(connection, HOST);
			assertThat(column(connection.getMetaData().getColumns(null, null, "host", null), "TYPE_NAME"))
				.map(String::toLowerCase)
				.containsExactly("char", "real", "inet", "real");
			assertThat(column(connection.getMetaData().getColumns(null, null, "host", null), "COLUMN_DEF"))
				.map((value) -> (value != null) ? Float.valueOf(value) : null)
				.containsExactly(null, 0.1f, null, 0f);
		}
	}

	@Test
	void keysAndPrefixesUseTheirIndex() throws SQLException {
		try (Connection connection = DriverManager.getConnection(node.url("indexes"))) {
			Sql.execute(connection, HOST, "create index on host (load)", "create index on host (ip)");
			for (String condition : List.of("code = 'a '", "code like 'a%'", "code like 'a_ '", "load in (0.1, 4.2)",
					"ip = '0::01'::inet", "code = any ('{a}'::varchar[])")) {
				assertThat(Sql.rows(connection, "explain select * from host where " + condition).toString())
					.as(condition)
					.contains("SEARCH host")
					.doesNotContain("SCAN host");
			}
		}
	}

	@Test
	void leaderWithoutFormsGivesNoMarkAndKeepsThoseThatExist() throws IOException, SQLException {
		Sql.execute(node.url("earlier"), HOST);
		try (EarlierEngineProxy leader = EarlierEngineProxy.withoutForms(node.address());
				Connection connection = DriverManager
					.getConnection("jdbc:dqlite://" + leader.address() + "/earlier?allowedNodes=")) {
			Sql.execute(connection, HOST.replace("host", "plain"), "insert into plain values ('a ', 4.2, 'none')",
					"insert into host values ('a ', 4.2, '0::01')");
			assertThat(Sql.rows(connection, "select length(code), load = 4.2, ip from plain"))
				.containsExactly("2|t|none");
			assertThat(Sql.rows(connection, "select length(code), load = 4.2, ip from host"))
				.containsExactly("1|f|::1");
			assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
				.isThrownBy(() -> Sql.execute(connection, "update host set load = load * 1.1"))
				.withMessageContaining("host.load");
		}
	}

	private static List<String> column(ResultSet rows, String name) throws SQLException {
		List<String> values = new ArrayList<>();
		while (rows.next()) {
			values.add(rows.getString(name));
		}
		return values;
	}

}
