package io.github.dqlite4j.jdbc.internal.translation;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.Arrays;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the text of translations. The integration tests check their answers.
 */
class TranslatorTests {

	private static final String ITEM = "CREATE TABLE item (id bigint PRIMARY KEY, name varchar(20), price numeric(12,2),"
			+ " qty integer, created timestamp)";

	@ParameterizedTest
	@ValueSource(strings = { "select id, name, price from item where id = ?", "insert into item values (?, ?, ?, ?, ?)",
			"update item set qty = ?, name = ? where id in (?, ?)", "select count(*), max(qty) from item i",
			"select * from item i left join item j on i.id = j.qty order by 2 desc nulls last limit ? offset ?",
			"select 'price * 2', `name` /* price / 2 */ from item", "delete from item where price > 10.50",
			"select price / from item", "select price / 2 from elsewhere", "insert into item (id) values (1), (2)" })
	void statementThatNoRuleConcernsKeepsItsText(String sql) throws SQLException {
		assertThat(translate(sql, 1L, 1L, 1L, 1L, 1L).statement().sql()).isEqualTo(sql);
	}

	@Test
	void changedColumnKeepsItsName() throws SQLException {
		assertThat(translate("select price/qty from item").statement().sql()).isEqualTo(
				"select dqlite_divide(price, 2, dqlite_divisor(iif((price) IS NULL, NULL, qty)), 0) AS `price/qty` from item");
	}

	@Test
	void verbatimTextIsNotTranslated() throws SQLException {
		assertThat(translate(SqlParser.VERBATIM + " select price/qty from item").statement().sql())
			.isEqualTo("select price/qty from item");
	}

	@Test
	void translationFitsOnlyTheTypesThatItDependsOn() throws SQLException {
		Translation translation = translate("update item set price = ? where qty / ? = 1", 1L, 1L);
		Object decimal = TypedText.of(BigDecimal.ONE, "1");
		assertThat(translation.fits(new Object[] { decimal, 2L })).isTrue();
		assertThat(translation.fits(new Object[] { null, null })).isTrue();
		assertThat(translation.fits(new Object[] { 1L, decimal })).isFalse();
	}

	@Test
	void nestingUpToTheLimitIsTranslated() throws SQLException {
		int depth = Limits.NESTING - 5;
		assertThat(
				translate("select " + "abs(".repeat(depth) + "price * 2" + ")".repeat(depth) + " from item").statement()
					.sql())
			.contains("dqlite_multiply");
		assertThat(translate("select price" + " + 1".repeat(990) + " from item").statement().sql())
			.contains("dqlite_add");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', value = { "nullif(#, 1); price * 2", "greatest(#, qty); price * 2",
			"lpad(#, qty); (price * 2)::text", "right(#, qty); (price * 2)::text" })
	void nestedCallsGrowLikeTheirStatement(String call, String innermost) throws SQLException {
		assertThat(translatedLength(call, innermost, 100)).isLessThan(3 * translatedLength(call, innermost, 50));
	}

	private static int translatedLength(String call, String innermost, int depth) throws SQLException {
		String sql = innermost;
		for (int i = 0; i < depth; i++) {
			sql = call.replace("#", sql);
		}
		return translate("select " + sql + " from item").statement().sql().length();
	}

	@Test
	void statementsPastTheLimitsAreRefused() {
		for (String sql : List.of("select " + "(".repeat(100_000), "select 1" + " + 1".repeat(100_000),
				"select 1" + " from (select 1".repeat(10_000), "values (1" + ",1".repeat(Limits.TOKENS / 2) + ")",
				"select " + "nullif(".repeat(100) + "sum(price) * 2" + ", 1)".repeat(100) + " from item")) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> translate(sql))
				.withMessageContaining(SqlParser.VERBATIM)
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("54001"));
		}
	}

	@Test
	void engineWithoutTheCollationFailsInsteadOfGivingAnotherOrder() throws SQLException {
		SqlStatement statement = SqlParser.parse("select 'a' < 'B'").get(0);
		Target target = Target.ofStatements(false).withUnicodeOrder(true);
		assertThat(new Translator((schema, name) -> null, target).translate(statement, new Object[0], null)
			.statement()
			.sql()).contains("COLLATE dqlite_unicode");
		SQLException failure = new SQLSyntaxErrorException("no such collation sequence: dqlite_unicode (257)", "42000",
				257);
		assertThat(EngineErrors.explain(failure, statement).getMessage()).contains("unicodeOrder", "bundled engine");
	}

	@Test
	void sqliteThatIsTooOldIsNamed() throws SQLException {
		for (String message : List.of("no such function: unhex", "no such function: concat", "parser stack overflow")) {
			SQLException failure = new SQLSyntaxErrorException(message + " (1)", "42000", 1);
			assertThat(EngineErrors.explain(failure, SqlParser.parse("select 1").get(0)).getMessage()).contains("3.46");
		}
	}

	@Test
	void comparisonOfTimesGetsAWiderConditionForAnIndex() throws SQLException {
		String query = "select id from item where created <= '2024-03-01 10:00:00'";
		Target target = new Target(Target.Use.STATEMENT);
		String test = translate(target, List.of(), query).statement().sql().split(" where ", 2)[1];
		assertThat(translate(target, List.of("CREATE INDEX made ON item (created)"), query).statement().sql())
			.contains(test, "created <= ");
		assertThat(test).doesNotContain("created <= ");
	}

	private static Translation translate(String sql, Object... values) throws SQLException {
		return translate(new Target(Target.Use.STATEMENT), List.of(), sql, values);
	}

	private static Translation translate(Target target, List<String> indexes, String sql, Object... values)
			throws SQLException {
		SqlStatement statement = SqlParser.parse(sql).get(0);
		Table item = new Table(ITEM, indexes);
		return new Translator((schema, name) -> name.equalsIgnoreCase("item") ? item : null, target)
			.translate(statement, Arrays.copyOf(values, statement.parameterCount()), null);
	}

}
