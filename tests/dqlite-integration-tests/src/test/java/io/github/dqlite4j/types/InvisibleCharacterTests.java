package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for SQL with characters that come along when it is copied from a web page.
 */
@Tag("slow")
class InvisibleCharacterTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	@ParameterizedTest
	@CsvSource({ "00A0, NO-BREAK SPACE", "200B, ZERO WIDTH SPACE" })
	void refusalNamesTheCharacter(String code, String name) throws SQLException {
		String character = Character.toString(Integer.parseInt(code, 16));
		try (Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + nodes.single().address() + "/u" + code)) {
			AnswerTests.run(connection, "create table t (a int, b int)");
			for (String sql : List.of("select~a from t", "select a,~b from t", "select a from t~",
					"select a from t where~a = 1", "insert into t (a,~b) values (1, 2)", "create~table u (a int)",
					"create table~u (a int)", "alter table t add~c int", "drop table~t")) {
				assertThatExceptionOfType(SQLException.class).as(sql)
					.isThrownBy(() -> AnswerTests.run(connection, sql.replace("~", character)))
					.withMessageContaining("U+" + code + " " + name);
			}
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> AnswerTests.run(connection, "select '~' as \"~\", c from t".replace("~", character)))
				.withMessageNotContaining("U+");
			assertThat(AnswerTests.run(connection, "select 1 as a" + character)).isEqualTo("1");
		}
	}

}
