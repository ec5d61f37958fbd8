package io.github.dqlite4j.spring.boot.autoconfigure.jpa;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.DqliteUrl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What Spring reports if a transaction that has the write lock is lost and rolled back.
 */
@JpaSlice
@Import(BookRepositoryTests.Auditing.class)
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@Tag("slow")
@Tag("boot-4.0")
class LostTransactionTests {

	@Autowired
	DataSource dataSource;

	@Autowired
	PlatformTransactionManager transactionManager;

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void rollbackDoesNotHideTheDecisionOfTheApplication(boolean jpa) {
		IllegalStateException own = new IllegalStateException("already paid");
		assertThatException().isThrownBy(() -> afterTheLoss(jpa, () -> {
			throw own;
		})).isSameAs(own);
		template(jpa).executeWithoutResult((status) -> lock());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void rollbackDoesNotHideTheFailureOfAStatement(boolean jpa) {
		IllegalStateException own = new IllegalStateException("a statement has failed");
		assertThatException().isThrownBy(() -> afterTheLoss(jpa, () -> {
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(this::lock);
			throw own;
		})).isSameAs(own);
		template(jpa).executeWithoutResult((status) -> lock());
	}

	private void afterTheLoss(boolean jpa, Runnable action) {
		template(jpa).executeWithoutResult((status) -> {
			lock();
			try {
				endWriter();
			}
			catch (IOException | EngineException | SQLException ex) {
				throw new AssertionError(ex);
			}
			action.run();
		});
	}

	private void endWriter() throws IOException, EngineException, SQLException {
		String url = this.dataSource.unwrap(HikariDataSource.class).getJdbcUrl();
		ClusterAdministration cluster = new ClusterAdministration(DqliteUrl.parse(url).nodes(), Duration.ofMinutes(1));
		OpenConnection writer = cluster.connections()
			.stream()
			.filter((connection) -> connection.lock().equals("write") && url.contains("/" + connection.database()))
			.findFirst()
			.orElseThrow();
		assertThat(cluster.endConnection(cluster.leader(), writer.id())).isTrue();
	}

	private void lock() {
		new JdbcTemplate(this.dataSource).queryForList("SELECT 1 FOR UPDATE");
	}

	private TransactionTemplate template(boolean jpa) {
		return new TransactionTemplate(jpa ? this.transactionManager : new JdbcTransactionManager(this.dataSource));
	}

}
