package io.github.dqlite4j.oracle;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;

/**
 * Debian's PostgreSQL on loopback, with a database that sorts texts by code point and
 * knows the case of all letters.
 */
final class PostgreSql implements AutoCloseable {

	/**
	 * Texts have the order of ICU, but change their case letter by letter, as with the
	 * usual locales of the C library: {@code upper('ß')} is not {@code SS}.
	 */
	private static final String CASES = """
			alter function pg_catalog.%1$s(text) rename to icu_%1$s;
			create function pg_catalog.%1$s(text) returns text language sql immutable strict parallel safe
			return icu_%1$s($1 collate "C.utf8")""";

	private final Process process;

	private final int port = FreePort.next();

	PostgreSql() throws IOException {
		this.process = new ProcessBuilder("sh", "../../build/run-postgresql.sh", Integer.toString(this.port))
			.redirectErrorStream(true)
			.start();
		Runtime.getRuntime().addShutdownHook(new Thread(this::close));
	}

	Database createDatabase() throws IOException, SQLException {
		BufferedReader output = this.process.inputReader(StandardCharsets.UTF_8);
		StringBuilder printed = new StringBuilder();
		for (String line = output.readLine(); !"ready".equals(line); line = output.readLine()) {
			if (line == null) {
				throw new IOException("PostgreSQL did not start:\n" + printed);
			}
			printed.append(line).append("\n");
		}
		try (Connection connection = DriverManager.getConnection(url("postgres"));
				Statement statement = connection.createStatement()) {
			statement.execute("alter system set fsync = off");
			statement.execute("alter system set jit = off");
			statement.execute("select pg_reload_conf()");
			statement.execute("create database oracle template template0 encoding 'UTF8' locale 'C.UTF-8' "
					+ "locale_provider icu icu_locale 'en'");
		}
		Sql.execute(url("oracle"), CASES.formatted("lower"), CASES.formatted("upper"), CASES.formatted("initcap"));
		return new Database(url("oracle"));
	}

	private String url(String database) {
		return "jdbc:postgresql://127.0.0.1:" + this.port + "/" + database + "?user=benchmark&prepareThreshold=0";
	}

	@Override
	public void close() {
		// unlike Process.destroy(), this leaves the script's output open
		this.process.toHandle().destroy();
		this.process.onExit().join();
	}

}
