package io.github.dqlite4j.roundtrip;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a translated statement takes the round trips of a verbatim one, once a
 * connection to its URL has read the definition of the table.
 */
class TranslationRoundTripTests extends AbstractRoundTripTests {

	@ParameterizedTest
	@ValueSource(strings = { "select name from t where id = ?", "insert into t (name) values (?)" })
	void onlyTheFirstExecutionReadsTheTable(String sql) throws Exception {
		List<Long> verbatim = executions(SqlParser.asStored(sql));
		List<Long> translated = executions(sql);
		assertThat(verbatim).containsExactly(1L, 2L, 1L, 1L, 1L);
		assertThat(translated).containsExactly(2L, 2L, 1L, 1L, 1L);
		assertThat(executions(sql)).as("another connection").isEqualTo(verbatim);
	}

	private List<Long> executions(String sql) throws Exception {
		List<Long> roundTrips = new ArrayList<>();
		try (Connection fresh = DriverManager.getConnection(url() + "&applicationName=new")) {
			// the first write of a session also says how it locks
			Sql.execute(fresh, SqlParser.asStored("update t set name = 'a' where id = 1"));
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
