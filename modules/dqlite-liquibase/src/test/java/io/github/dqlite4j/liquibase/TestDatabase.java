package io.github.dqlite4j.liquibase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

import io.github.dqlite4j.testing.Sql;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;

/**
 * A database and a directory for change logs.
 */
record TestDatabase(String url, Path directory) {

	static final String CHANGE_LOG = "changelog.yaml";

	private static final Logger logger = Logger.getLogger("liquibase");

	static {
		logger.setLevel(Level.WARNING);
	}

	/**
	 * Add a change set to the change log.
	 * @param attributes the attributes of the change set, in YAML
	 * @param changes its changes, in YAML
	 */
	TestDatabase changeSet(String attributes, String changes) throws IOException {
		Path file = this.directory.resolve(CHANGE_LOG);
		String before = Files.exists(file) ? Files.readString(file) : "databaseChangeLog:\n";
		Files.writeString(file, before + "- changeSet:\n" + attributes.indent(4) + "    author: ada\n    changes:\n"
				+ changes.indent(4));
		return this;
	}

	/**
	 * Run changes in their own change set.
	 */
	void apply(String changes) throws Exception {
		changeSet("id: " + changes.hashCode(), changes).update();
	}

	void update() throws Exception {
		try (Liquibase liquibase = new Liquibase(CHANGE_LOG, new DirectoryResourceAccessor(this.directory),
				new JdbcConnection(connect()))) {
			liquibase.update("");
		}
	}

	Connection connect() throws SQLException {
		return DriverManager.getConnection(this.url);
	}

	void execute(String... statements) throws SQLException {
		Sql.execute(this.url, statements);
	}

	List<String> query(String sql) throws SQLException {
		return Sql.rows(this.url, sql);
	}

}
