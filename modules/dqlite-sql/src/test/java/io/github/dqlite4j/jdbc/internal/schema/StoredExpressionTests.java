package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class StoredExpressionTests {

	@Test
	void whatIsNotTranslatedHasNoComment() throws SQLException {
		assertThat(StoredExpression.of("qty > 0", "qty > 0")).isEqualTo("qty > 0");
		StoredExpression stored = StoredExpression.read("qty > 0");
		assertThat(stored.meant()).isEqualTo("qty > 0");
		assertThat(stored.isOutdated()).isFalse();
	}

	@Test
	void theFormatStays() throws SQLException {
		assertThat(StoredExpression.of("lower(name) = name", "dqlite_lower(name) = name"))
			.isEqualTo("/* means (542d6c06 name) lower(name) = name */ dqlite_lower(name) = name");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a ~ '*/ x /*'", "a ~ '\\*/\\\\'", "a /* one */ = -- two\n '*'", "a ~ '\\\n'",
			"a = '/* means (0123abcd a) b */ '", "\"a) */, b\" = a", "a ~ '\u2028é'" })
	void anyOriginalComesBack(String original) throws SQLException {
		String stored = StoredExpression.of(original, "f(" + original + ")");
		TableDefinition table = TableDefinition.parse("CREATE TABLE t (a text CHECK (" + stored + "), b text)");
		assertThat(table.columns()).hasSize(2);
		assertThat(StoredExpression.at(table.checks().getFirst().place()).original()).isEqualTo(original);
		assertThat(StoredExpression.shown("CHECK (" + stored + ") x")).isEqualTo("CHECK (" + original + ") x");
	}

	@Test
	void theOriginalFollowsRenames() throws SQLException {
		String comment = comment("position(date in t.b) > date::date - date '2020-01-01'", "f(t.b, date, date)");
		assertThat(StoredExpression.read(comment + "f(\"u\".\"date\", b, b)").original())
			.isEqualTo("position(b in \"u\".\"date\") > b::date - date '2020-01-01'");
	}

	@Test
	void aStatementFollowsRenames() throws SQLException {
		String comment = comment("UPDATE u SET n = new.a::text", "UPDATE u SET n = f(new.a)");
		assertThat(StoredExpression.read(comment + "UPDATE u SET n = f(new.b)").original())
			.isEqualTo("UPDATE u SET n = new.b::text");
		assertThat(StoredExpression.read(comment + "UPDATE v SET m = f(new.a)").original())
			.isEqualTo("UPDATE v SET m = new.a::text");
	}

	@Test
	void anyOtherChangeOutdatesIt() throws SQLException {
		StoredExpression stored = StoredExpression.read(comment("a::int > 0", "f(a) > 0") + "f(a) > 1");
		assertThat(stored.isOutdated()).isTrue();
		assertThat(stored.meant()).isEqualTo("f(a) > 1");
		assertThat(StoredExpression.read(comment("a[(n)] > 0", "f(a, n) > 0") + "f(a, m) > 0").isOutdated()).isTrue();
	}

	@Test
	void theCommentOfAPersonIsNoOriginal() throws SQLException {
		assertThat(StoredExpression.read("/* means a > 0 */ b > 0").meant()).isEqualTo("b > 0");
		assertThat(StoredExpression.read("/* means (12345678 b) a > 0 */ b > 0").meant()).isEqualTo("b > 0");
	}

	private static String comment(String original, String translation) throws SQLException {
		String stored = StoredExpression.of(original, translation);
		return stored.substring(0, stored.length() - translation.length());
	}

}
