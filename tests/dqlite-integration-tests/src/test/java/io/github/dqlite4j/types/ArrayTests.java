package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for binding and reading arrays. Their SQL is in {@code definitions/arrays.txt}.
 */
class ArrayTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	static Stream<Arguments> arrays() {
		Timestamp[] times = { Timestamp.valueOf("2026-01-02 03:04:05.678901"),
				Timestamp.valueOf("2026-07-01 00:00:00") };
		return Stream.of(Arguments.of("text", new String[] { "a,\"b\\' {ä😀}\n\001", "NULL" }),
				Arguments.of("varchar", new String[] { "", "007" }), Arguments.of("int2", new Short[] { 1, -2 }),
				Arguments.of("int4", new Integer[] { 1, -2 }), Arguments.of("int8", new Long[] { Long.MAX_VALUE, 0L }),
				Arguments.of("float8", new Double[] { 0.1, 1e20 }), Arguments.of("bool", new Boolean[] { true, false }),
				Arguments.of("numeric", new BigDecimal[] { new BigDecimal("0.10"), new BigDecimal("-1234567.891") }),
				Arguments.of("uuid", new UUID[] { new UUID(1, 2), new UUID(-1, -2) }),
				Arguments.of("date", new Date[] { Date.valueOf("2024-02-29"), Date.valueOf("1999-12-31") }),
				Arguments.of("time", new Time[] { Time.valueOf("07:08:09"), Time.valueOf("00:00:00") }),
				Arguments.of("timestamp", times), Arguments.of("timestamptz", times));
	}

	@ParameterizedTest
	@MethodSource("arrays")
	void arraysComeBack(String type, Object[] values) throws SQLException {
		try (Connection connection = node.connect()) {
			Sql.execute(connection, "create table t (id int, a " + type + "[])");
			List<Object[]> arrays = List.of(values, Arrays.copyOf(values, 3), Arrays.copyOf(values, 0));
			try (PreparedStatement insert = connection.prepareStatement("insert into t values (?, ?)")) {
				for (int i = 0; i < 4; i++) {
					insert.setInt(1, i);
					insert.setArray(2, (i < 3) ? connection.createArrayOf(type, arrays.get(i)) : null);
					insert.addBatch();
				}
				insert.executeBatch();
			}
			try (ResultSet rows = connection.createStatement().executeQuery("select a from t order by id")) {
				for (Object[] array : arrays) {
					rows.next();
					assertThat(rows.getArray(1).getArray()).isEqualTo(array).hasSameClassAs(array);
					assertThat(((Array) rows.getObject(1)).getBaseTypeName()).isEqualTo(type);
					assertThat(rows.getMetaData().getColumnType(1)).isEqualTo(Types.ARRAY);
					assertThat(rows.getMetaData().getColumnTypeName(1)).isEqualTo("_" + type);
				}
				rows.next();
				assertThat(rows.getArray(1)).isNull();
				assertThat(rows.wasNull()).isTrue();
			}
			try (ResultSet column = connection.getMetaData().getColumns(null, null, "t", "a")) {
				column.next();
				assertThat(column.getInt("DATA_TYPE")).isEqualTo(Types.ARRAY);
				assertThat(column.getString("TYPE_NAME")).isEqualTo("_" + type);
			}
			assertThat(query(connection, "select id from t where ? = any (a) order by id", values[0])).isEqualTo("0 1");
		}
	}

	@ParameterizedTest
	@MethodSource("arrays")
	void anyFindsTheElementsOfAParameter(String type, Object[] values) throws SQLException {
		try (Connection connection = node.connect()) {
			fill(connection, type, values);
			Array first = connection.createArrayOf(type, Arrays.copyOf(values, 1));
			Array withNull = connection.createArrayOf(type, new Object[] { values[0], null });
			Array empty = connection.createArrayOf(type, new Object[0]);
			String any = "select id from t where v = any (?) order by id";
			String all = "select id from t where v <> all (?) order by id";
			assertThat(query(connection, any, connection.createArrayOf(type, values))).isEqualTo("0 1");
			assertThat(query(connection, any, first)).isEqualTo("0");
			assertThat(query(connection, any, withNull)).isEqualTo("0");
			assertThat(query(connection, any, empty)).isEmpty();
			assertThat(query(connection, any, null)).isEmpty();
			assertThat(query(connection, all, first)).isEqualTo("1");
			assertThat(query(connection, all, withNull)).isEmpty();
			assertThat(query(connection, all, empty)).isEqualTo("0 1 2");
			assertThat(query(connection, all, null)).isEmpty();
			assertThat(query(connection, any.replace("?", "?::" + type + "[]"), first)).isEqualTo("0");
		}
	}

	@ParameterizedTest
	@MethodSource("arrays")
	void anyUsesTheIndex(String type, Object[] values) throws SQLException {
		try (Connection connection = node.connect()) {
			fill(connection, type, values);
			assertThat(query(connection, "explain query plan select id from t where v = any (?)",
					connection.createArrayOf(type, values)))
				.contains("SEARCH t USING INDEX " + (type.equals("numeric") ? "dqlite_sort_" : "by_value"));
		}
	}

	@Test
	void arraysOfJavaAreBound() throws SQLException {
		try (Connection connection = node.connect()) {
			Sql.execute(connection, "create table t (a int[])");
			assertThat(query(connection, "insert into t values (?) returning a", new int[] { 1, 2 }))
				.isEqualTo("{1,2}");
			assertThat(query(connection, "select a from t where a = ?", new Integer[] { 1, 2 })).isEqualTo("{1,2}");
			assertThat(query(connection, "select cardinality(?)", new String[] { "a" })).isEqualTo("1");
			assertThat(query(connection, "select cast(? as text[])", new String[] { "a b" })).isEqualTo("{\"a b\"}");
		}
	}

	@Test
	void refusesWhatHasNoAnswer() throws SQLException {
		try (Connection connection = node.connect()) {
			Sql.execute(connection, "create table t (a varchar(2)[])",
					"/* verbatim */ alter table t add old text array", "insert into t (old) values ('a,b')");
			assertRefused(connection, "insert into t (a) values (?) returning a", "is longer than 2");
			assertRefused(connection, "insert into t (old) values (?) returning a", "can't be stored in t.old");
			assertRefused(connection, "select 1 from t where old in (?)", "t.old (text) and array");
			assertRefused(connection, "select length(?)", "The function length with array");
			assertRefused(connection, "select ?", "An array of unknown type");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> connection.createArrayOf("int4", new Integer[][] { { 1 } }))
				.withMessageContaining("several dimensions");
			try (ResultSet rows = connection.createStatement().executeQuery("select old from t")) {
				rows.next();
				assertThat(rows.getObject(1)).isEqualTo("a,b");
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> rows.getArray(1))
					.withMessageContaining("is not an array");
			}
		}
	}

	private static void assertRefused(Connection connection, String sql, String message) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> query(connection, sql, new String[] { "abc" }))
			.withMessageContaining(message);
	}

	private static void fill(Connection connection, String type, Object[] values) throws SQLException {
		Sql.execute(connection, "create table t (id int, v " + type + ")", "create index by_value on t (v)",
				"insert into t values (2, null)");
		for (int i = 0; i < values.length; i++) {
			query(connection, "insert into t values (" + i + ", ?) returning id", values[i]);
		}
	}

	/**
	 * Return the last column of all rows.
	 */
	private static String query(Connection connection, String sql, @Nullable Object value) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			statement.setObject(1, value);
			List<String> texts = new ArrayList<>();
			ResultSet rows = statement.executeQuery();
			while (rows.next()) {
				texts.add(rows.getString(rows.getMetaData().getColumnCount()));
			}
			return String.join(" ", texts);
		}
	}

}
