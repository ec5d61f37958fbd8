package io.github.dqlite4j.compatibility.api;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.BackupResult;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.hibernate.DqliteDialect;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.jdbc.DqliteResultSet;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.liquibase.DqliteDatabase;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.hibernate.engine.jdbc.dialect.spi.DatabaseMetaDataDialectResolutionInfoAdapter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the driver and backups, on a node.
 */
class ClientApiTests {

	private final String url = SharedNode.createDatabase();

	private final ConnectionOptions options = DqliteUrl.parse(this.url);

	@Test
	void driverDescribesItselfAsItsConnectionsDo() throws Exception {
		DqliteDriver driver = new DqliteDriver();
		assertThat(driver.acceptsURL(this.url)).isTrue();
		assertThat(driver.acceptsURL("jdbc:sqlite:app")).isFalse();
		assertThat(driver.jdbcCompliant()).isFalse();
		try (Connection connection = driver.connect(this.url, null)) {
			assertThat(connection.getMetaData().getDriverVersion())
				.startsWith(driver.getMajorVersion() + "." + driver.getMinorVersion());
		}
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class).isThrownBy(driver::getParentLogger);
	}

	@Test
	void dataSourceKeepsALogWriterButHasNoParentLogger() {
		DqliteDataSource source = new DqliteDataSource(this.options);
		PrintWriter writer = new PrintWriter(new StringWriter());
		source.setLogWriter(writer);
		assertThat(source.getLogWriter()).isSameAs(writer);
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class).isThrownBy(source::getParentLogger);
	}

	@Test
	void storedValueIgnoresTheDeclaredType() throws Exception {
		Sql.execute(this.url, "CREATE TABLE t (done BOOLEAN)", "INSERT INTO t VALUES (true)");
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT done FROM t")) {
			assertThat(rows.next()).isTrue();
			assertThat(rows.getObject(1)).isEqualTo(true);
			assertThat(rows.unwrap(DqliteResultSet.class).getStoredValue(1)).isEqualTo(1L);
		}
	}

	@Test
	void dialectsAreMadeWithoutTheirFrameworks() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			DqliteDialect dialect = new DqliteDialect(
					new DatabaseMetaDataDialectResolutionInfoAdapter(connection.getMetaData()));
			assertThat(dialect.getVersion().getMinor()).isEqualTo(connection.getMetaData().getDatabaseMinorVersion());
		}
		assertThat(new DqliteDatabase().getDefaultDriver(this.url)).isEqualTo(DqliteDriver.class.getName());
	}

	@Test
	void backupReplacesAFileOnRequestAndReportsWhatItWrote(@TempDir Path directory) throws Exception {
		Sql.execute(this.url, "CREATE TABLE t (a INTEGER)", "CREATE SEQUENCE s");
		Path file = Files.createFile(directory.resolve("app.db"));
		List<Long> remaining = new ArrayList<>();
		List<DatabaseName> completed = new ArrayList<>();
		DatabaseBackup backup = new DatabaseBackup(Cluster.shared(this.options), new BackupListener() {

			@Override
			public void progress(String name, long written, long length) {
				BackupListener.super.progress(name, written, length);
				remaining.add(length - written);
			}

			@Override
			public void complete(DatabaseName database, Path copy) throws IOException {
				// the default accepts each copy
				BackupListener.super.complete(database, copy);
				completed.add(database);
			}

		}).acceptUnconfirmedLeader(true);
		assertThatExceptionOfType(FileAlreadyExistsException.class).isThrownBy(() -> backup.run(file));
		BackupResult result = backup.replaceExisting(true).run(file);
		assertThat(result.node()).isEqualTo(this.options.nodes().get(0));
		assertThat(result.size()).isPositive().isEqualTo(Files.size(file));
		assertThat(result.sequences()).isNotEmptyFile();
		assertThat(result.branches()).isNull();
		assertThat(result)
			.isEqualTo(new BackupResult(result.node(), file, result.size(), DatabaseBackup.sequencesOf(file), null));
		assertThat(remaining).endsWith(0L);
		assertThat(completed).containsExactly(this.options.database(), this.options.database().ofSequences());
	}

}
