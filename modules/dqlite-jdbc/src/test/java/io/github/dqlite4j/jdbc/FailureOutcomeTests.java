package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for {@link FailureOutcome}.
 */
class FailureOutcomeTests {

	private static final IOException CAUSE = new IOException("broken");

	private static void assertOutcome(SQLException failure, FailureOutcome expected) {
		assertThat(FailureOutcome.of(failure)).as(failure.toString()).isEqualTo(expected);
		assertThat(FailureOutcome.of(new SQLException("wrapped", failure.getSQLState(), failure)))
			.as("wrapped %s", failure)
			.isEqualTo(expected);
		assertThat(FailureOutcome.of(SqlExceptions.inFailedTransaction(failure))).as("after %s", failure)
			.isEqualTo(expected);
	}

	@Test
	void exceptionsOfTheDriverHaveTheirOutcome() {
		assertOutcome(SqlExceptions.restart("lost", CAUSE), FailureOutcome.ROLLED_BACK);
		assertOutcome(SqlExceptions.locked(1, CAUSE), FailureOutcome.ROLLED_BACK);
		assertOutcome(SqlExceptions.connectionLost("lost", CAUSE), FailureOutcome.DISCONNECTED);
		assertOutcome(SqlExceptions.cannotConnect(CAUSE), FailureOutcome.DISCONNECTED);
		assertOutcome(SqlExceptions.outcomeUnknown("the write", CAUSE), FailureOutcome.IN_DOUBT);
		assertOutcome(SqlExceptions.timedOut("slow", CAUSE), FailureOutcome.REJECTED);
		assertOutcome(SqlExceptions.unsupported("this"), FailureOutcome.REJECTED);
		assertOutcome(catchThrowableOfType(SQLException.class, () -> DriverManager.getConnection("jdbc:dqlite://")),
				FailureOutcome.REJECTED);
	}

	@Test
	void onlyWhatIsCertainlyNotAppliedMayBeRepeatedBlindly() {
		assertThat(FailureOutcome.values()).filteredOn(FailureOutcome::isNotApplied)
			.containsExactly(FailureOutcome.ROLLED_BACK, FailureOutcome.DISCONNECTED);
		assertThat(FailureOutcome.values()).filteredOn(FailureOutcome::isInDoubt)
			.containsExactly(FailureOutcome.IN_DOUBT);
	}

}
