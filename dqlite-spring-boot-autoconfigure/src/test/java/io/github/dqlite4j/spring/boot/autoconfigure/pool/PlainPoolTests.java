package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Set;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Refusals of SQL through a pool that the starter has not configured.
 */
@Tag("slow")
@Tag("boot-4.0")
class PlainPoolTests {

	private static final String REFUSED = "alter table item enable row level security";

	private static final String REASON = "no users";

	private final HikariDataSource pool = new HikariDataSource();

	@BeforeEach
	void configurePool() {
		this.pool.setJdbcUrl(SharedNode.createDatabase() + "?versions=true");
		this.pool.setMaximumPoolSize(2);
	}

	@AfterEach
	void closePool() {
		this.pool.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
			select array[array[1]]                                  | An array of several dimensions
			alter table item enable row level security              | no users
			truncate item                                           | add CASCADE
			select nextval('numbers'), currval('numbers') from item | for each row
			delete from dolt_branches where name = 'x' returning *  | neither RETURNING
			""")
	void transactionGoesOnAfterARefusal(String sql, String reason) throws SQLException {
		try (Connection connection = this.pool.getConnection()) {
			Sql.execute(connection, "create table item (id int primary key)",
					"create table part (item int references item)", "create sequence numbers");
			connection.setAutoCommit(false);
			Sql.execute(connection, "insert into item values (1)");
			Savepoint before = connection.setSavepoint();
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(connection, sql))
				.withMessageContaining(reason)
				.satisfies((ex) -> assertThat(ex.getSQLState()).startsWith("0A"));
			connection.rollback(before);
			connection.commit();
			assertThat(Sql.rows(connection, "select id from item")).containsExactly("1");
		}
	}

	@Test
	void springReportsTheReason() {
		JdbcTemplate jdbc = new JdbcTemplate(this.pool);
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(this.pool));
		assertThatExceptionOfType(InvalidDataAccessApiUsageException.class)
			.isThrownBy(() -> transaction.executeWithoutResult((status) -> jdbc.execute("select array[array[1]]")))
			.withMessageContaining("An array of several dimensions");
	}

	@Test
	void flywayReportsTheReason(@TempDir Path directory) throws Exception {
		Files.writeString(directory.resolve("V1__item.sql"), "create table item (id int);\n" + REFUSED + ";");
		Set<Connection> before = connections();
		Flyway flyway = Flyway.configure().dataSource(this.pool).locations("filesystem:" + directory).load();
		assertThatException().isThrownBy(flyway::migrate).withMessageContaining(REASON);
		Files.writeString(directory.resolve("V1__item.sql"), "create table item (id int);");
		assertThat(flyway.migrate().migrationsExecuted).isOne();
		assertThat(connections()).isEqualTo(before);
	}

	private Set<Connection> connections() throws SQLException {
		try (Connection one = this.pool.getConnection(); Connection other = this.pool.getConnection()) {
			return Set.of(one.unwrap(DqliteConnection.class), other.unwrap(DqliteConnection.class));
		}
	}

	@Test
	void liquibaseReportsTheReasonAndReleasesItsLock(@TempDir Path directory) throws Exception {
		Files.writeString(directory.resolve("log.sql"),
				"--liquibase formatted sql\n--changeset ada:1\ncreate table item (id int);\n" + REFUSED + ";\n");
		try (Connection connection = this.pool.getConnection()) {
			DqliteConnection used = connection.unwrap(DqliteConnection.class);
			Liquibase liquibase = new Liquibase("log.sql", new DirectoryResourceAccessor(directory),
					new JdbcConnection(connection));
			assertThatException().isThrownBy(() -> liquibase.update("")).withMessageContaining(REASON);
			assertThat(Sql.number(connection, "select count(*) from databasechangeloglock where locked")).isZero();
			assertThat(used.isClosed()).isFalse();
		}
	}

}
