package io.github.dqlite4j.spring.boot.autoconfigure.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import io.github.dqlite4j.jdbc.DqliteConnection;
import jakarta.persistence.EntityManager;
import org.hibernate.Session;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * What a caller of JPA learns of a statement that the driver does not support.
 */
@JpaSlice
@Import(BookRepositoryTests.Auditing.class)
@Transactional(propagation = Propagation.NOT_SUPPORTED)
class RefusedStatementTests {

	@Test
	void reasonReachesTheCallerAndThePoolKeepsTheConnection(@Autowired EntityManager entities,
			@Autowired PlatformTransactionManager transactions) throws SQLException {
		AtomicReference<Connection> used = new AtomicReference<>();
		assertThatException().isThrownBy(() -> new TransactionTemplate(transactions).executeWithoutResult((status) -> {
			entities.unwrap(Session.class).doWork((pooled) -> used.set(pooled.unwrap(DqliteConnection.class)));
			entities.createNativeQuery("select array[array[1]]").getResultList();
		}))
			.withMessageContaining("An array of several dimensions is not supported")
			.havingRootCause()
			.isInstanceOfSatisfying(SQLException.class, (ex) -> assertThat(ex.getSQLState()).isEqualTo("0A500"));
		assertThat(used.get().isClosed()).isFalse();
	}

	@Test
	void poolWithTheOverrideOfTheManualKeepsTheConnection(@Autowired DataSource dataSource) throws SQLException {
		HikariConfig config = new HikariConfig();
		try (Connection connection = dataSource.getConnection()) {
			config.setJdbcUrl(connection.getMetaData().getURL());
		}
		Set<String> kept = Set.of("08001", "08007", "57P01");
		config.setExceptionOverride(new SQLExceptionOverride() {
			public Override adjudicate(SQLException ex) {
				return kept.contains(String.valueOf(ex.getSQLState())) ? Override.DO_NOT_EVICT
						: Override.CONTINUE_EVICT;
			}
		});
		try (HikariDataSource pool = new HikariDataSource(config); Connection connection = pool.getConnection()) {
			assertThatException().isThrownBy(() -> connection.createStatement().executeQuery("select array[array[1]]"))
				.withMessageContaining("An array of several dimensions is not supported");
			assertThat(connection.isClosed()).isFalse();
		}
	}

}
