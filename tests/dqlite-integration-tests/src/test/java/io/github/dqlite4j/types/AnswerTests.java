package io.github.dqlite4j.types;

import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.CaseFile;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the cases in {@code answers}, with and without indexes. All but the differences
 * have the answers of PostgreSQL.
 * <p>
 * A case is a title with its options, and a statement on each line. After {@code =>} come
 * the rows, the update count, or {@code !} with an SQLState and a part of the message.
 * {@code ?[class value]} is a parameter. {@code old:} runs a statement verbatim, to store
 * old forms, and {@code text:} reads with {@code getString}. {@code class:} gives the
 * classes of the values, and {@code label:} the labels of their columns.
 */
@RestoresTimeZone
@Tag("slow")
class AnswerTests {

	static final String ITEM = """
			create table item (id bigint not null primary key, name varchar(20), price numeric(12,2),
			total decimal_text(38,2), qty integer, active boolean, due date, opens time,
			created timestamp default current_timestamp, seen timestamp with time zone default current_timestamp,
			ref uuid, doc jsonb)""";

	/**
	 * A case is one transaction, in which the steps after a refusal show what it has
	 * left.
	 */
	static final String GO_ON = "abortOnError=false";

	private static final List<String> INDEXED = List.of("lower(name)", "upper(name)", "price", "total", "price * qty",
			"due", "opens", "created", "seen", "doc ->> 'n'");

	private static final Pattern PARAMETER = Pattern.compile("\\?\\[(\\w+) ?([^]]*)]");

	private static final Pattern ZONE = Pattern.compile("@(\\w+/\\w+)");

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/answers";
		Sql.execute(url + false, ITEM);
		Sql.execute(url + true, ITEM);
		Sql.execute(url + true, indexes().toArray(String[]::new));
	}

	static List<String> indexes() {
		return INDEXED.stream()
			.map((key) -> "create index item" + INDEXED.indexOf(key) + " on item (" + key + ")")
			.toList();
	}

	static List<Arguments> cases() throws IOException {
		List<Arguments> cases = new ArrayList<>();
		for (CaseFile file : CaseFile.in("answers")) {
			for (CaseFile.Case each : file.cases()) {
				cases.add(Arguments.of(each.title(), false, each.steps()));
				if (usesItem(each)) {
					cases.add(Arguments.of(each.title(), true, each.steps()));
				}
			}
		}
		return cases;
	}

	/**
	 * Only that table gets indexes, so any other case would just run twice.
	 */
	static boolean usesItem(CaseFile.Case each) {
		return each.steps().stream().anyMatch((step) -> step.toLowerCase(Locale.ROOT).contains("item"));
	}

	@ParameterizedTest(name = "{0}, indexed: {1}")
	@MethodSource("cases")
	void answer(String title, boolean indexed, List<String> steps) throws SQLException {
		enterZone(title);
		try (Connection connection = DriverManager.getConnection(url + indexed + "?" + GO_ON)) {
			connection.setAutoCommit(false);
			for (String step : steps) {
				check(connection, step);
			}
			connection.rollback();
		}
	}

	static void enterZone(String title) {
		Matcher named = ZONE.matcher(title);
		TimeZone.setDefault(TimeZone.getTimeZone(named.find() ? named.group(1) : "UTC"));
	}

	@Test
	void theSchemaThatIsSetFirstMeansTheDatabaseOnAllConnections() throws SQLException {
		try (Connection first = DriverManager.getConnection(url + "shop");
				Connection second = DriverManager.getConnection(url + "shop")) {
			check(first, "create table shop.shop (id integer) => !42000 shop");
			first.setSchema("shop");
			check(first, "create table shop.shop (id integer)");
			check(second, "insert into `shop`.`shop` values (7) => 1");
			check(second, "select shop.id, shop.shop.id, o.id from shop.shop, shop.shop o where shop.id = 7 => 7,7,7");
			check(second, "select id from other.shop => !42000 other");
		}
	}

	@Test
	void tryingAnAdvisoryLockIsRefusedWithOneLock() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "advisory?rowLocks=false")) {
			check(connection, "select pg_try_advisory_xact_lock(1) => !42000 wait with pg_advisory_xact_lock");
		}
	}

	@Test
	void bothSpellingsOfAUuidAreFoundByTheIndex() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "binary")) {
			check(connection, "create table t (id binary(16) primary key, n integer)");
			for (String condition : List.of("id = ?", "? = id", "id in (?, ?)", "(id, n) = (?, 1)")) {
				String bound = condition.replace("?", "?[uuid 0a000000-0000-4000-8000-000000000001]");
				assertThat(run(connection, "explain query plan select n from t where " + bound)).as(condition)
					.contains("SEARCH t USING INDEX");
			}
		}
	}

	@Test
	void indexesGiveTheOrderWithNullAboveAllValues() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "sorted")) {
			check(connection, "create table t (id bigint primary key, shop int not null, due date, name text)");
			for (String key : List.of("due, id", "shop, due")) {
				check(connection, "create index on t (" + key + ")");
			}
			check(connection, "create view v as select id, due from t");
			// the key is the rowid, so the table has its order
			assertThat(run(connection, "explain query plan select * from t order by id desc limit 3"))
				.endsWith("SCAN t");
			for (String query : List.of("t order by due", "t order by due desc, id desc", "t order by due, id",
					"t where shop = 1 order by due desc", "t where due > ?[date 2024-01-01] order by due, id",
					"v order by due, id", "t left join t o on o.id = t.shop order by t.due, t.id")) {
				assertThat(run(connection, "explain query plan select * from " + query + " limit 3")).as(query)
					.contains("INDEX")
					.doesNotContain("TEMP B-TREE");
			}
			for (String limit : List.of("", " limit 3", " limit ?[long 3] offset ?[long 3]")) {
				assertThat(run(connection, "explain query plan select * from t order by shop, due" + limit)).as(limit)
					.contains("USING INDEX", "TEMP B-TREE FOR LAST TERM");
			}
			assertThat(connection.getMetaData().nullsAreSortedHigh()).isTrue();
			assertThat(connection.getMetaData().nullsAreSortedLow()).isFalse();
		}
	}

	@Test
	void everyKeyOfALargeInsertIsFoundInItsOldSpelling() throws SQLException {
		String rows = IntStream.range(0, 5000)
			.mapToObj((minute) -> "('" + LocalDateTime.of(2026, 3, 1, 0, 0, 30).plusMinutes(minute) + "')")
			.collect(Collectors.joining(", "));
		try (Connection connection = DriverManager.getConnection(url + "large")) {
			check(connection, "create table r (at datetime primary key)");
			check(connection, "old:insert into r values " + rows + " => 5000");
			check(connection, "insert or ignore into r values " + rows + ", ('2027-01-01 10:00') => 1");
		}
	}

	static void check(Connection connection, String step) throws SQLException {
		String[] parts = step.split(" =>", -1);
		String expected = (parts.length > 1) ? parts[1].strip() : null;
		if (expected != null && expected.startsWith("!")) {
			assertThatExceptionOfType(SQLException.class).as(step)
				.isThrownBy(() -> run(connection, parts[0]))
				.withMessageContaining(expected.substring(6).strip())
				.satisfies((ex) -> assertThat(ex.getSQLState()).as(ex + " for " + step)
					.isEqualTo(expected.substring(1, 6)));
			return;
		}
		String answer = run(connection, parts[0]);
		if (expected != null) {
			assertThat(answer).as(step).isEqualTo(expected);
		}
	}

	static PreparedStatement prepare(Connection connection, String step) throws SQLException {
		String sql = step.replaceFirst("^(text|class|label):", "").replaceFirst("^old:", SqlParser.VERBATIM);
		PreparedStatement statement = connection.prepareStatement(PARAMETER.matcher(sql).replaceAll("?"));
		Matcher parameter = PARAMETER.matcher(sql);
		for (int i = 1; parameter.find(); i++) {
			statement.setObject(i, value(parameter.group(1), parameter.group(2)));
		}
		return statement;
	}

	static String run(Connection connection, String step) throws SQLException {
		try (PreparedStatement statement = prepare(connection, step)) {
			if (!statement.execute()) {
				return Integer.toString(statement.getUpdateCount());
			}
			ResultSet result = statement.getResultSet();
			List<String> rows = new ArrayList<>();
			while (result.next()) {
				List<String> row = new ArrayList<>();
				for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
					row.add(cell(step, result, i));
				}
				rows.add(String.join(",", row));
			}
			return String.join("; ", rows);
		}
	}

	private static String cell(String step, ResultSet result, int column) throws SQLException {
		if (step.startsWith("class:")) {
			Object value = result.getObject(column);
			String name = result.getMetaData().getColumnClassName(column);
			boolean agree = value.getClass().getName().equals(name)
					|| value.getClass().getSuperclass().getName().equals(name);
			return agree ? name.substring(name.lastIndexOf('.') + 1) : name + " for " + value.getClass();
		}
		if (step.startsWith("label:")) {
			String label = result.getMetaData().getColumnLabel(column);
			assertThat(result.findColumn(label)).isLessThanOrEqualTo(column);
			return label;
		}
		return text(step.startsWith("text:") ? result.getString(column) : result.getObject(column));
	}

	private static Object value(String type, String text) {
		return switch (type) {
			case "decimal" -> new BigDecimal(text);
			case "long" -> Long.valueOf(text);
			case "float" -> Float.valueOf(text);
			case "boolean" -> Boolean.valueOf(text);
			case "uuid" -> UUID.fromString(text);
			case "date" -> LocalDate.parse(text);
			case "time" -> LocalTime.parse(text);
			case "local" -> text.startsWith("now") ? LocalDateTime.now().plusSeconds(Long.parseLong(text.substring(3)))
					: LocalDateTime.parse(text);
			case "instant" -> Instant.parse(text);
			case "offset" -> OffsetDateTime.parse(text);
			case "now" -> Instant.now().truncatedTo(ChronoUnit.MICROS);
			case "timestamp" -> Timestamp.from(Instant.parse(text));
			case "texts" -> text.split(",");
			case "null" -> null;
			default -> text;
		};
	}

	private static String text(Object value) {
		if (value instanceof BigDecimal decimal) {
			return decimal.toPlainString();
		}
		return (value instanceof Timestamp timestamp) ? timestamp.toInstant().toString()
				: ((value instanceof Double) ? "double " : "") + value;
	}

}
