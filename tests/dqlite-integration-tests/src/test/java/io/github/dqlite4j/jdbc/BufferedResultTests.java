package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Results that the driver keeps in memory, with a low limit.
 */
class BufferedResultTests extends AbstractMetadataTests {

	private static final int ROWS = 20_000;

	private static final String LONG = "with recursive n(i) as (select 1 union all select i + 1 from n where i < "
			+ ROWS + ") select i from n";

	private Connection limited;

	@BeforeEach
	void connectWithLimit() throws SQLException {
		this.limited = DriverManager.getConnection(this.metadata.getURL() + "?maxBufferedResult=65536");
		execute("create table t (a)");
	}

	@AfterEach
	void closeLimited() throws SQLException {
		this.limited.close();
	}

	@Test
	void streamedResultMayBeLarger() throws SQLException {
		try (Statement statement = this.limited.createStatement(); ResultSet rows = statement.executeQuery(LONG)) {
			long count = 0;
			while (rows.next()) {
				count++;
			}
			assertThat(count).isEqualTo(ROWS);
		}
	}

	@Test
	void scrollableResultIsLimited() throws SQLException {
		try (Statement statement = this.limited.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE,
				ResultSet.CONCUR_READ_ONLY)) {
			assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> statement.executeQuery(LONG))
				.withMessageContainingAll("maxBufferedResult=65536 bytes", "TYPE_SCROLL_INSENSITIVE");
			try (ResultSet rows = statement.executeQuery(LONG + " limit 1000")) {
				assertThat(rows.last()).isTrue();
				assertThat(rows.getRow()).isEqualTo(1000);
			}
		}
	}

	@Test
	void resultIsLimitedWhenAnotherStatementRuns() throws SQLException {
		this.limited.setAutoCommit(false);
		try (Statement reading = this.limited.createStatement();
				Statement writing = this.limited.createStatement();
				ResultSet rows = reading.executeQuery(LONG)) {
			assertThat(rows.next()).isTrue();
			writing.executeUpdate("insert into t values (1)");
			Savepoint before = this.limited.setSavepoint();
			assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> {
				for (int expected = 2; rows.next(); expected++) {
					assertThat(rows.getInt(1)).isEqualTo(expected);
				}
			}).withMessageContaining("raise maxBufferedResult");
			this.limited.rollback(before);
			writing.executeUpdate("insert into t values (2)");
		}
		this.limited.commit();
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("select count(*) from t")) {
			assertThat(rows.next()).isTrue();
			assertThat(rows.getInt(1)).isEqualTo(2);
		}
	}

}
