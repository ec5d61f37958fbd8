package io.github.dqlite4j.spring.boot.autoconfigure.exception;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.resilience.annotation.EnableResilientMethods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for concurrent writers in different processes.
 */
@SpringBootTest(properties = { "spring.jpa.hibernate.ddl-auto=create", "spring.flyway.enabled=false",
		"spring.datasource.dqlite.busy-timeout=100ms",
		"spring.datasource.hikari.transaction-isolation=TRANSACTION_REPEATABLE_READ" })
@Import(Bank.class)
@EnableResilientMethods
@Tag("slow")
@Tag("boot-4.0")
class LockTests {

	@Autowired
	AccountRepository accounts;

	@Autowired
	JdbcClient jdbc;

	@Autowired
	Bank bank;

	Connection other;

	@BeforeEach
	void connect(@Autowired JdbcConnectionDetails details) throws SQLException {
		this.bank.open(1, "Ada");
		String url = details.getJdbcUrl();
		this.other = DriverManager.getConnection(url.substring(0, url.indexOf('?')));
		this.other.setAutoCommit(false);
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.other.close();
	}

	@Test
	void writersFailWhenTheLockTimesOut() throws SQLException {
		addByOther(5);
		assertThatExceptionOfType(CannotAcquireLockException.class)
			.isThrownBy(() -> this.accounts.save(new Account(2, "Bob")));
		assertThatExceptionOfType(CannotAcquireLockException.class)
			.isThrownBy(() -> this.jdbc.sql("UPDATE account SET balance = 1").update());
		assertThat(this.bank.balance(1)).as("read during another write transaction").isZero();
		this.other.rollback();
		this.accounts.save(new Account(2, "Bob"));
		assertThat(this.accounts.count()).isEqualTo(2);
	}

	@Test
	void retriesATransactionWithAStaleSnapshot() {
		this.bank.afterFirstRead(() -> {
			try {
				addByOther(5);
				this.other.commit();
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		});
		this.bank.deposit(1, 10);
		assertThat(this.bank.attempts()).isEqualTo(2);
		assertThat(this.bank.balance(1)).isEqualTo(15);
	}

	private void addByOther(int amount) throws SQLException {
		try (Statement statement = this.other.createStatement()) {
			statement.executeUpdate("UPDATE account SET balance = balance + " + amount);
		}
	}

}
