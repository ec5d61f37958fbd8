package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.hook.OtherClients;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * A row in the schema history that names the process with a migration outside of a
 * transaction. Flyway ignores it, because it only reads ranks from 0. The lease expires
 * by the clock of the leader, so that a crashed process does not block others forever. It
 * does not expire while the connection that it names works, as on a long {@code VACUUM}.
 */
final class MigrationLease {

	private static final int RANK = -100;

	private static final int MINUTES = 10;

	private final Connection connection;

	private final DqliteDatabase database;

	private final DqliteTable history;

	private boolean taken;

	MigrationLease(Connection connection, DqliteDatabase database, DqliteTable history) {
		this.connection = connection;
		this.database = database;
		this.history = history;
	}

	/**
	 * Return the holder of the lease, or {@code null} if there is none.
	 */
	@Nullable Holder findHolder() throws SQLException {
		if (!this.history.exists()) {
			return null;
		}
		try (PreparedStatement statement = this.connection
			.prepareStatement(SqlParser.VERBATIM + " SELECT installed_by, installed_on, script, installed_on > "
					+ DqliteDatabase.now("-" + MINUTES + " minutes") + " FROM " + this.history
					+ " WHERE installed_rank = ?")) {
			statement.setInt(1, RANK);
			try (ResultSet result = statement.executeQuery()) {
				if (!result.next()) {
					return null;
				}
				boolean works = otherClients().isWorking(result.getString(3));
				return (works || result.getBoolean(4))
						? new Holder(describe(result.getString(1), result.getString(2)), works) : null;
			}
		}
	}

	private OtherClients otherClients() throws SQLException {
		return this.connection.unwrap(HookableConnection.class).otherClients();
	}

	private String describe(String holder, String since) {
		return holder + " has been running a migration outside of a transaction since " + since
				+ ". If that process has crashed, check the state of the migration. The lease expires " + MINUTES
				+ " minutes after its start if the migration has stopped, or remove it with DELETE FROM " + this.history
				+ " WHERE installed_rank = " + RANK;
	}

	/**
	 * Insert the lease. Replaces an expired one.
	 */
	void insert() throws SQLException {
		delete();
		this.taken = true;
		try (PreparedStatement statement = this.connection
			.prepareStatement(SqlParser.verbatim(this.database.getInsertStatement(this.history)))) {
			statement.setInt(1, RANK);
			statement.setString(2, null);
			statement.setString(3, "A migration runs outside of a transaction");
			statement.setString(4, "LOCK");
			statement.setString(5, otherClients().ownName());
			statement.setString(6, null);
			statement.setString(7, this.database.getInstalledBy() + " (process " + ProcessHandle.current().pid() + ")");
			statement.setInt(8, 0);
			statement.setInt(9, 1);
			statement.executeUpdate();
		}
	}

	/**
	 * Return whether this object has ever inserted the lease.
	 */
	boolean wasTaken() {
		return this.taken;
	}

	/**
	 * Delete the lease.
	 */
	void delete() throws SQLException {
		try (PreparedStatement statement = this.connection
			.prepareStatement("DELETE FROM " + this.history + " WHERE installed_rank = ?")) {
			statement.setInt(1, RANK);
			statement.executeUpdate();
		}
	}

	/**
	 * The process that has the lease.
	 *
	 * @param description who it is, and the remedy if it has crashed
	 * @param isWorking whether it still runs statements
	 */
	record Holder(String description, boolean isWorking) {
	}

}
