package io.github.dqlite4j.roundtrip;

import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the requests and round trips of batches whose keys are bound as texts.
 */
class TextKeyBatchTests extends AbstractRoundTripTests {

	private static final int SIZE = 48;

	private static final int EXEC_REQUEST = 5;

	@ParameterizedTest
	@CsvSource({ "text, key %d", "varchar(20), key %d", "uuid, abcdef00-0000-4000-8000-%012d",
			"uuid, ABCDEF00-0000-4000-8000-%012d", "timestamp, 2026-03-01 10:00:%02d",
			"timestamptz, 2026-03-01T10:00:%02dZ" })
	void rowsShareStatements(String type, String format) throws Exception {
		execute("create table parent (k " + type + " primary key)");
		execute("create table child (k " + type + " references parent)");
		execute("insert into parent values ('" + format.formatted(SIZE) + "')");
		reconnect();
		assertThat(fewestRoundTrips("insert into parent values (?)", format::formatted)).isOne();
		assertThat(this.proxy.requests(EXEC_REQUEST)).as("32 rows and 16 rows").isEqualTo(2);
		assertThat(fewestRoundTrips("insert into child values (?)", (i) -> format.formatted(SIZE))).isOne();
		assertThat(this.proxy.requests(EXEC_REQUEST)).isEqualTo(2);
	}

	@Test
	void rowsWithDifferentTranslationsShareRoundTrips() throws Exception {
		execute("create table land (code char(3) primary key, n int)");
		execute("insert into land values ('de', 0), ('fra', 0)");
		reconnect();
		assertThat(fewestRoundTrips("update land set n = n + 1 where code = ?", (i) -> (i % 2 == 0) ? "de" : "fra"))
			.isEqualTo(2);
	}

	private void reconnect() throws SQLException {
		this.connection.close();
		this.connection = DriverManager.getConnection(url());
		this.connection.setAutoCommit(false);
	}

	private long fewestRoundTrips(String sql, IntFunction<String> key) throws Exception {
		List<Long> counts = new ArrayList<>();
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			for (int run = 0; run < 5; run++) {
				this.connection.rollback();
				for (int i = 0; i < SIZE; i++) {
					statement.setString(1, key.apply(i));
					statement.addBatch();
				}
				counts.add(this.proxy
					.roundTrips(() -> assertThat(statement.executeBatch()).hasSize(SIZE).containsOnly(1)));
			}
		}
		return Collections.min(counts);
	}

}
