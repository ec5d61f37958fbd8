package io.github.dqlite4j.hibernate;

import java.util.Map;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * One entry in the driver's table of functions serves every place.
 */
@ExtendWith(DqliteExtension.class)
class FunctionTableTests {

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
			split_part('a-b', '-', 2) ; b
			locate('b', 'abcb', 3)    ; 4
			monthname('2026-11-21')   ; November
			user()                    ; dqlite
			""")
	void entryWorksInAQueryADefaultACheckAnEscapeAndHql(String call, String expected, TestDatabase database) {
		assertThat(database.query("select " + call)).containsExactly(expected);
		database.execute("create table t (id integer, v text default (%1$s) check (v = (%1$s)::text))".formatted(call));
		database.execute("insert into t (id) values (1)");
		assertThat(database.query("select v from t")).containsExactly(expected);
		assertThatIllegalStateException().isThrownBy(() -> database.execute("insert into t values (2, 'other')"))
			.havingCause()
			.withMessageContaining("CHECK");
		// JDBC's user is empty
		assertThat(database.query("select {fn " + call + "}")).containsExactly(call.equals("user()") ? "" : expected);
		database.build("none", Map.of()).inSession((session) -> {
			// HQL compares only values of one type
			String literal = expected.matches("\\d+") ? expected : "'" + expected + "'";
			Class<?> type = expected.matches("\\d+") ? Integer.class : String.class;
			assertThat(session.createSelectionQuery("select " + call + " where " + call + " = " + literal, type)
				.getSingleResult()).hasToString(expected);
		});
	}

}
