package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.testing.InProcessNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Compares wide decimals with {@link BigDecimal}, and checks their plans and metadata.
 * Single cases are in {@code answers/wide-decimals.txt}.
 */
class WideDecimalTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private final Random random = new Random(Long.getLong("decimals.seed", 1));

	private final String url = "jdbc:dqlite://" + node.address() + "/wide" + UUID.randomUUID();

	private Connection connection;

	@BeforeEach
	void connect() throws SQLException {
		this.connection = DriverManager.getConnection(this.url);
		this.connection.setAutoCommit(false);
	}

	@AfterEach
	void close() throws SQLException {
		this.connection.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', value = { "numeric; -1", "decimal(38,2); 2", "numeric(30); 0", "numeric(50,20); 20" })
	void keysRangesAndOrdersAgreeWithBigDecimal(String type, int scale) throws SQLException {
		run("create table t (a " + type + " primary key)");
		TreeSet<BigDecimal> rows = new TreeSet<>();
		for (int i = 0; i < 80; i++) {
			BigDecimal value = next();
			boolean added = rows.add((scale < 0) ? value : value.setScale(scale, RoundingMode.HALF_UP));
			assertThat(run("insert into t values (" + sql(value) + ") on conflict (a) do nothing")).as("%s", value)
				.isEqualTo(added ? "1" : "0");
			BigDecimal bound = next();
			assertThat(run("select a from t where a >= " + sql(bound) + " order by a"))
				.isEqualTo(text(rows.tailSet(bound)));
			assertThat(run("select a from t where a = " + sql(bound)))
				.isEqualTo(text(rows.subSet(bound, true, bound, true)));
		}
		assertThat(run("select min(a) from t union all select max(a) from t union all select sum(a) from t")).isEqualTo(
				text(List.of(rows.first(), rows.last(), rows.stream().reduce(BigDecimal.ZERO, BigDecimal::add))));
		run("create table c (a numeric references t on delete cascade)");
		run("insert into c select a * 1.00 from t");
		assertThat(run("select count(*) from t join c on c.a = t.a")).isEqualTo("" + rows.size());
		run("delete from t where a < 1");
		assertThat(run("select count(*) from c")).isEqualTo("" + rows.tailSet(BigDecimal.ONE).size());
	}

	@Test
	void storedExpressionsAgreeWithBigDecimal() throws SQLException {
		run("create table t (a numeric, b numeric, c numeric(20,4), less boolean as (a < b), same boolean as (a = b), low boolean as (a <= -1.0), product numeric(38,18) as (c * 0.007))");
		for (int i = 0; i < 150; i++) {
			BigDecimal a = next();
			BigDecimal b = next();
			BigDecimal c = BigDecimal.valueOf(this.random.nextInt() >> this.random.nextInt(32), 4);
			assertThat(run(
					"insert into t values (?[decimal %s], ?[decimal %s], ?[decimal %s]) returning less, same, low, product"
						.formatted(a, b, c)))
				.as("%s, %s", a, b)
				.isEqualTo("%s,%s,%s,%s", a.compareTo(b) < 0, a.compareTo(b) == 0,
						a.compareTo(BigDecimal.ONE.negate()) <= 0,
						c.multiply(new BigDecimal("0.007")).setScale(18).toPlainString());
		}
	}

	@Test
	void queriesUseTheIndexes() throws SQLException {
		run("create table t (a numeric unique, b numeric(38,2), n int)");
		run("create table u (c numeric)");
		run("create index on t (n) where b > 10");
		for (String query : List.of("* from t where a = 1.0", "* from t where a in (1, 2)",
				"* from t where a between 1 and 2", "max(a) from t", "min(a) from t",
				"* from u left join t on t.a = u.c", "* from t where n = 1 and b > 10")) {
			assertThat(run("explain select " + query)).as(query).containsPattern("SEARCH t USING (COVERING )?INDEX");
		}
		assertThat(run("explain select * from t order by a desc limit 3")).contains("INDEX").doesNotContain("B-TREE");
	}

	@Test
	void metadataAndGeneratedKeysAreThoseOfANumeric() throws SQLException {
		run("create sequence s");
		run("create table t (id numeric(19) primary key default nextval('s'), a numeric(38,2) default 1.25)");
		try (ResultSet column = this.connection.getMetaData().getColumns(null, null, "t", "a")) {
			assertThat(column.next()).isTrue();
			assertThat(
					List.of(column.getInt("DATA_TYPE"), column.getInt("COLUMN_SIZE"), column.getInt("DECIMAL_DIGITS")))
				.containsExactly(Types.NUMERIC, 38, 2);
			assertThat(column.getString("TYPE_NAME")).isEqualTo("numeric");
			assertThat(column.getString("COLUMN_DEF")).isEqualTo("1.25");
		}
		try (PreparedStatement insert = this.connection.prepareStatement("insert into t (a) values (7)",
				new String[] { "id" })) {
			insert.executeUpdate();
			ResultSet keys = insert.getGeneratedKeys();
			assertThat(keys.next()).isTrue();
			assertThat(keys.getObject(1)).isEqualTo(BigDecimal.ONE);
		}
		try (Statement statement = this.connection.createStatement();
				ResultSet row = statement.executeQuery("select a, a - 7 from t")) {
			assertThat(row.next()).isTrue();
			assertThat(row.getInt(1)).isEqualTo(7);
			assertThat(row.getObject(1, Double.class)).isEqualTo(7.0);
		}
	}

	@Test
	void aNarrowColumnTakesOnlyTheDigitsThatItCanHold() throws SQLException {
		run("create table t (a numeric)");
		run("old:create table u (a numeric)");
		run("create trigger r after insert on t when new.a < 10 begin insert into u values (new.a / 2); end");
		run("insert into t values (9), (10.00000000000000000001)");
		assertThat(run("select a from u")).isEqualTo("4.5");
		try (PreparedStatement insert = this.connection.prepareStatement("insert into u values (?)")) {
			insert.setBigDecimal(1, new BigDecimal("1.3333333333333333"));
			insert.addBatch();
			insert.addBatch();
			assertThatExceptionOfType(SQLException.class).isThrownBy(insert::executeBatch)
				.withMessageContaining("ALTER TABLE \"u\" ALTER COLUMN \"a\" TYPE NUMERIC");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "numeric", "numeric(38,2)", "numeric(38,18)", "numeric(9,2)" })
	void aRangeFrameIncludesItsBounds(String type) throws SQLException {
		run("create table t (a " + type + ")");
		run("insert into t values (0.7), (0.8), (10), (null)");
		assertThat(run("select count(*) over (order by a range 0.1 preceding) from t order by a"))
			.isEqualTo("1; 2; 1; 1");
		assertThat(run("select count(*) over (order by a range ?[decimal 0.1] preceding) from t order by a"))
			.isEqualTo("1; 2; 1; 1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			numeric(12,8); (order by a range 0.1 preceding) from t; 0.00000001
			numeric; (order by a range 0.1 preceding) from t; 0.0000001
			numeric(9,2); (order by a / 3 range 0.1 preceding) from t; 1
			numeric(9,2); (order by a range 0.1 + 0.1 preceding) from t; 0.7
			numeric(38,2); (w range 0.1 preceding) from t window w as (order by a); 0.7
			""")
	void aRangeFrameRefusesAKeyThatItWouldCompareAsADouble(String type, String window, String key) throws Exception {
		run("create table t (a " + type + ")");
		run("insert into t values (3), (null)");
		assertThat(run("select count(*) over " + window)).isEqualTo("1; 1");
		run("insert into t values (" + key + ")");
		assertThatThrownBy(() -> run("select count(*) over " + window)).hasMessageContaining("bounds exactly");
	}

	@ParameterizedTest
	@ValueSource(strings = { "numeric", "numeric(38,18)" })
	void aCheckCalculatesWithAllDigits(String type) throws SQLException {
		run("create table t (a %1$s, b %1$s, c %1$s, d %1$s, check (a + b = c), check (c - a - b = 0), check (a * 3 + b * 3 = d))"
			.formatted(type));
		run("insert into t values (0.1, 0.2, 0.3, 0.9), (100.1, -100, 0.1, 0.3), (0, 0, 0, 0), (null, 1, 1, 1)");
		for (int i = 0; i < 100; i++) {
			int scale = this.random.nextInt(19);
			BigDecimal a = BigDecimal.valueOf(this.random.nextLong() >> 20, scale);
			BigDecimal b = BigDecimal.valueOf(this.random.nextInt(), scale);
			assertThat(run("insert into t values (%1$s, %2$s, %1$s + %2$s, 3 * (%1$s + %2$s))"
				.formatted(a.toPlainString(), b.toPlainString()))).isEqualTo("1");
		}
		run("create table u (a %1$s, b %1$s, constraint covered check (a - b - b >= 0))".formatted(type));
		run("alter table u rename a to c");
		run("alter table u alter c type numeric(9,2), alter b type numeric(9,2)");
		run("alter table u alter c type %1$s, alter b type %1$s".formatted(type));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run("insert into u values (0, 1e-10)"))
			.withMessageContaining("covered");
	}

	private boolean logs(String sql, String text) throws Exception {
		Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.differences");
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		logger.addAppender(log);
		logger.setLevel(Level.DEBUG);
		try {
			run(sql);
		}
		finally {
			logger.detachAppender(log);
			logger.setLevel(null);
		}
		return log.list.stream().anyMatch((event) -> event.getFormattedMessage().contains(text));
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "sum(a)" })
	void aRangeFrameRefusesToLoseDigits(String key) throws SQLException {
		run("create table t (a numeric(38,2))");
		run("insert into t values (1234567890123456.12), (1234567890123456.13)");
		String query = "select count(*) over (order by %s range 1 preceding) from t group by a order by a";
		assertThat(run(query.formatted(key))).isEqualTo("1; 2");
		run("update t set a = a + 10000000000000000000");
		assertThat(run(query.formatted(key + "::float8"))).isEqualTo("2; 2");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(query.formatted(key)))
			.withMessageContaining("RANGE");
	}

	@ParameterizedTest
	@CsvSource({ "12345678901234567890.120, 1", "12345678901234567890, 3", "1e1, 4", "9007199254740993, 5" })
	void containmentComparesAllDigits(String sought, String id) throws SQLException {
		run("create table t (id int, a numeric(38,2))");
		run("insert into t values (1, 12345678901234567890.12), (2, 12345678901234567890.13), "
				+ "(3, 12345678901234567890), (4, 10), (5, 9007199254740993)");
		assertThat(run("select id from t where to_jsonb(t) @> '{\"a\":" + sought + "}'")).isEqualTo(id);
		assertThat(run("select id from t where '" + sought + "' <@ jsonb_build_array(a)")).isEqualTo(id);
	}

	/**
	 * Return a number that often equals an earlier one, or differs only beyond a double.
	 */
	private BigDecimal next() {
		BigDecimal whole = BigDecimal.valueOf(this.random.nextInt(5) - 2).movePointRight(this.random.nextInt(3) * 12);
		BigDecimal value = switch (this.random.nextInt(3)) {
			case 0 -> whole;
			case 1 -> whole.add(BigDecimal.valueOf(this.random.nextInt(3) - 1, 20));
			default -> whole.add(new BigDecimal(new BigInteger(80, this.random), this.random.nextInt(30)));
		};
		return value.setScale(value.scale() + this.random.nextInt(3));
	}

	private String sql(BigDecimal value) {
		return this.random.nextBoolean() ? value.toPlainString() : "?[decimal " + value + "]";
	}

	private static String text(Collection<BigDecimal> rows) {
		return rows.stream().map(BigDecimal::toPlainString).collect(Collectors.joining("; "));
	}

	private String run(String sql) throws SQLException {
		return AnswerTests.run(this.connection, sql);
	}

}
