package io.github.dqlite4j.flyway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.testing.Sql;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/**
 * A database and a directory for migrations.
 */
record TestDatabase(String url, Path directory) {

	TestDatabase script(String name, String sql) {
		try {
			Files.writeString(this.directory.resolve(name), sql);
			return this;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	FluentConfiguration configure() {
		return Flyway.configure()
			.dataSource(this.url, null, null)
			.locations("filesystem:" + this.directory)
			.cleanDisabled(false);
	}

	Flyway flyway() {
		return configure().load();
	}

	Connection connect() throws SQLException {
		return DriverManager.getConnection(this.url);
	}

	void execute(String sql) throws SQLException {
		Sql.execute(this.url, sql);
	}

	List<String> query(String sql) throws SQLException {
		return Sql.rows(this.url, sql);
	}

	/**
	 * Return all objects except those of Flyway.
	 */
	List<String> objects() throws SQLException {
		return query("select type || ' ' || name from sqlite_schema where name not glob 'sqlite_*' "
				+ "and name not glob 'flyway_*' order by 1");
	}

	List<String> applied() throws SQLException {
		return query(
				"select coalesce(version, 'R') || ' ' || description || ' ' || success::int from flyway_schema_history "
						+ "order by installed_rank");
	}

}
