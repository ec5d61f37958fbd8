package io.github.dqlite4j.spring.boot.autoconfigure.exception;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.resilience.annotation.EnableResilientMethods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a {@code @Retryable} service. It retries transactions that were rolled back
 * and never repeats a commit in doubt.
 */
@SpringBootTest(properties = { "spring.jpa.hibernate.ddl-auto=create", "spring.flyway.enabled=false" })
@Import({ Faults.class, Bank.class })
@EnableResilientMethods
@Tag("slow")
@Tag("boot-4.0")
class RetryTests {

	@Autowired
	Bank bank;

	@Autowired
	Faults faults;

	@BeforeEach
	void open() {
		this.bank.open(1, "Ada");
	}

	@ParameterizedTest
	@EnumSource(names = { "RESTART", "TIMEOUT", "NO_LEADER" })
	void retriesATransactionThatWasRolledBackAtCommit(DriverFault fault) {
		this.faults.beforeCommit(fault.exception());
		this.bank.deposit(1, 10);
		assertThat(this.bank.attempts()).isEqualTo(2);
		assertThat(this.bank.balance(1)).isEqualTo(10);
	}

	@Test
	void retriesATransactionAfterAFailedStatement() {
		this.bank.afterFirstRead(() -> this.faults.atStatement(DriverFault.RESTART.exception()));
		this.bank.deposit(1, 10);
		assertThat(this.bank.attempts()).isEqualTo(2);
		assertThat(this.bank.balance(1)).isEqualTo(10);
	}

	@Test
	void neverRetriesACommitInDoubt() {
		this.faults.afterCommit(DriverFault.OUTCOME_UNKNOWN.exception());
		assertThatExceptionOfType(DataAccessResourceFailureException.class).isThrownBy(() -> this.bank.deposit(1, 10));
		assertThat(this.bank.attempts()).isOne();
		assertThat(this.bank.balance(1)).isEqualTo(10);
	}

}
