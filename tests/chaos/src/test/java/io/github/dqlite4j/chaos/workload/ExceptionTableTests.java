package io.github.dqlite4j.chaos.workload;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;

import io.github.dqlite4j.chaos.history.Outcome;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ExceptionTableTests {

	@Test
	void documentedExceptionsHaveAnOutcome() {
		assertThat(outcome(new SQLTransactionRollbackException("", "40001"))).isEqualTo(Outcome.FAILED);
		assertThat(outcome(new SQLRecoverableException("", "08006"))).isEqualTo(Outcome.FAILED);
		assertThat(outcome(new SQLNonTransientConnectionException("", "08007"))).isEqualTo(Outcome.UNKNOWN);
	}

	@Test
	void whatANodeHasEndedIsNotApplied() {
		assertThat(outcome(new SQLException("", "25P03"))).isEqualTo(Outcome.FAILED);
		assertThat(outcome(new SQLException("", "57P01"))).isEqualTo(Outcome.FAILED);
		assertThat(outcome(new SQLException("", "53100"))).isEqualTo(Outcome.FAILED);
		assertThat(outcome(new SQLTimeoutException("", "57014"))).isEqualTo(Outcome.FAILED);
	}

	@Test
	void pageMayBeUnreadableButNotMalformed() {
		assertThat(outcome(new SQLException("", "XX001", 25867))).isEqualTo(Outcome.FAILED);
		assertThat(outcome(new SQLException("", "XX001", 11))).isNull();
	}

	@Test
	void batchHasTheOutcomeOfItsCause() {
		SQLException cause = new SQLTransactionRollbackException("", "40001");
		assertThat(outcome(new BatchUpdateException("", "40001", 0, new int[0], cause))).isEqualTo(Outcome.FAILED);
		assertThat(outcome(new BatchUpdateException("", "08007", 0, new int[0], cause))).isNull();
	}

	@Test
	void otherExceptionsAreNotAllowed() {
		assertThat(outcome(new SQLException("", "40001"))).isNull();
		assertThat(outcome(new SQLException("without a state"))).isNull();
		assertThat(outcome(new SQLIntegrityConstraintViolationException("", "23505"))).isNull();
	}

	@Test
	void deadlockIsOnlyKnownToThoseWhoAsk() {
		SQLException deadlock = new SQLTransactionRollbackException("", "40P01");
		assertThat(ExceptionTable.isDeadlock(deadlock)).isTrue();
		assertThat(ExceptionTable.isDeadlock(new SQLException("", "40P01"))).isFalse();
		assertThat(outcome(deadlock)).isNull();
	}

	@Test
	void readIsNeverInDoubt() {
		SQLException unknown = new SQLNonTransientConnectionException("", "08007");
		assertThat(ExceptionTable.outcome(unknown, true)).isNull();
	}

	private static @Nullable Outcome outcome(SQLException ex) {
		return ExceptionTable.outcome(ex, false);
	}

}
