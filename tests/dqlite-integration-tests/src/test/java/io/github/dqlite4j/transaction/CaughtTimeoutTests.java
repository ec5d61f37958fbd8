package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A commit after a caught lock timeout fails only if it would lose something.
 */
@Tag("slow")
class CaughtTimeoutTests {

	private static final String TAKEN = "update job set n = 2 where id = 1";

	private static final String FREE = "update job set n = 2 where id = 2";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private Connection holder;

	@BeforeEach
	void lockARow() throws SQLException {
		this.holder = node.connect();
		Sql.execute(this.holder, "create table job (id bigint primary key, n int)",
				"insert into job values (1, 0), (2, 0)");
		this.holder.setAutoCommit(false);
		Sql.execute(this.holder, "update job set n = 1 where id = 1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			true  | select 1                                   | update job set n = 2 where id = 1
			false | select 1                                   | update job set n = 2 where id = 1
			true  | select 1                                   | select n from job where id = 1 for update
			true  | select n from job where id = 2 for update  | select n from job where id = 1 for update
			true  | update job set n = 2 where id = 3          | delete from job where id = 1
			""")
	void transactionThatHasWrittenNothingCommitsQuietly(boolean aborts, String before, String waiting)
			throws SQLException {
		Connection waiter = timedOut(aborts, before, waiting);
		waiter.commit();
		Sql.execute(waiter, FREE);
		waiter.commit();
		assertValues("1", "2");
	}

	@Test
	void lostWriteIsReported() throws SQLException {
		assertFails(timedOut(true, FREE, TAKEN)::commit, "40001");
		assertValues("1", "0");
	}

	@Test
	void writeThatWasRefusedAfterTheTimeoutIsReported() throws SQLException {
		Connection waiter = timedOut(true, "select 1", TAKEN);
		assertFails(() -> Sql.execute(waiter, FREE), "25P02");
		assertFails(waiter::commit, "40001");
		assertValues("1", "0");
	}

	private Connection timedOut(boolean aborts, String before, String waiting) throws SQLException {
		// other options make another data source, which is no inner transaction
		Connection waiter = node.connect("?applicationName=waiter" + (aborts ? "" : "&abortOnError=false"));
		Sql.execute(waiter, "set lock_timeout = '50ms'");
		waiter.setAutoCommit(false);
		Sql.execute(waiter, before);
		assertFails(() -> Sql.execute(waiter, waiting), "55P03");
		return waiter;
	}

	private void assertValues(String... values) throws SQLException {
		this.holder.commit();
		assertThat(Sql.rows(this.holder, "select n from job order by id")).containsExactly(values);
	}

	private static void assertFails(ThrowingCallable action, String state) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(action)
			.extracting(SQLException::getSQLState)
			.isEqualTo(state);
	}

}
