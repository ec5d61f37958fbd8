package io.github.dqlite4j.roundtrip;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a translated statement takes the round trips of a verbatim one, once a
 * connection to its URL has read the definition of the table.
 */
class TranslationRoundTripTests extends AbstractRoundTripTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			select name from t where id = ?    | false
			select name from t where id = ?    | true
			insert into t (name) values (?)    | false
			insert into t (name) values (?)    | true
			""")
	void onlyTheFirstExecutionReadsTheTable(String sql, boolean strict) throws Exception {
		List<Long> verbatim = executions(SqlParser.asStored(sql), strict);
		List<Long> translated = executions(sql, strict);
		assertThat(verbatim).containsExactly(1L, 2L, 1L, 1L, 1L);
		assertThat(translated).containsExactly(2L, 2L, 1L, 1L, 1L);
		assertThat(executions(sql, strict)).as("another connection").isEqualTo(verbatim);
	}

	private List<Long> executions(String sql, boolean strict) throws Exception {
		List<Long> roundTrips = new ArrayList<>();
		try (Connection fresh = DriverManager.getConnection(url() + "&applicationName=new&strict=" + strict)) {
			for (int i = 0; i < 5; i++) {
				roundTrips.add(this.proxy.roundTrips(() -> {
					try (PreparedStatement statement = fresh.prepareStatement(sql)) {
						statement.setLong(1, 1);
						assertThat(statement.execute() ? count(statement.getResultSet()) : statement.getUpdateCount())
							.isOne();
					}
				}));
			}
		}
		return roundTrips;
	}

}
