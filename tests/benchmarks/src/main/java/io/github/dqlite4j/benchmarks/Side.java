package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;

/**
 * One side of a comparison: dqlite or PostgreSQL in the configuration for production,
 * with any number of databases.
 */
public final class Side implements AutoCloseable {

	private static final String POSTGRESQL_BACKLOG = """
			select (select count(*) from pg_ls_archive_statusdir() where name like '%.ready')
				+ (select count(*) from pg_stat_replication where replay_lsn < pg_current_wal_flush_lsn())""";

	private final Peer peer;

	private final Servers servers;

	private Side(Peer peer, boolean single, String script) throws IOException {
		ChildProcess.stopAllAtExit();
		this.peer = peer;
		this.servers = new Servers(peer, new Setup(single, true), Duration.ZERO, script, Map.of());
	}

	/**
	 * Start three nodes in processes of their own, or a single one in this process.
	 */
	public static Side dqlite(boolean single) throws IOException {
		return new Side(Peer.JDBC, single, "");
	}

	/**
	 * Start PostgreSQL with two standbys, or a single server.
	 */
	public static Side postgresql(boolean single, String script) throws IOException {
		return new Side(Peer.POSTGRESQL, single, script);
	}

	public boolean isPostgresql() {
		return this.peer == Peer.POSTGRESQL;
	}

	/**
	 * Create a database that sorts texts alphabetically.
	 */
	public void create(String database) throws SQLException {
		// dqlite creates one when it is opened
		if (isPostgresql()) {
			Sql.execute(url(Database.NAME), "create database " + database
					+ " template template0 encoding 'UTF8' locale 'C.UTF-8' locale_provider icu icu_locale 'en'");
		}
	}

	/**
	 * Return the JDBC URL of a database, to which keys can be added with {@code &}.
	 */
	public String url(String database) {
		return this.servers.url(Route.DIRECT, 0).replace("/" + Database.NAME + "?", "/" + database + "?");
	}

	/**
	 * Return the password of all databases.
	 */
	public @Nullable String password() {
		return Servers.password(url(Database.NAME));
	}

	/**
	 * Open a connection to a database.
	 */
	public Connection connect(String database) throws SQLException {
		return Servers.connect(url(database));
	}

	/**
	 * Wait until the servers have replicated and archived what was written.
	 */
	public void awaitQuiet() throws SQLException {
		if (!isPostgresql()) {
			this.servers.awaitQuiet();
			return;
		}
		try (Connection connection = connect(Database.NAME)) {
			Awaiting.until("PostgreSQL has caught up", () -> Sql.number(connection, POSTGRESQL_BACKLOG) == 0);
		}
	}

	@Override
	public String toString() {
		return isPostgresql() ? "PostgreSQL" : "dqlite";
	}

	@Override
	public void close() throws IOException {
		this.servers.close();
	}

}
