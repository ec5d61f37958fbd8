package io.github.dqlite4j.spring.internal.versions;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;

import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.history.BranchVersions;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.jspecify.annotations.Nullable;

/**
 * Commits a version of the data after migrations, so that later changes by users can be
 * distinguished from them. Other changes remain uncommitted, unless there is no version
 * yet. What an older database has then is committed before the migrations.
 */
public final class MigrationCommit implements Callback {

	private static final Author FLYWAY = new Author("Flyway", "");

	/**
	 * Return the callbacks, followed by this one.
	 */
	public static Callback[] addTo(Callback[] callbacks) {
		Callback[] all = Arrays.copyOf(callbacks, callbacks.length + 1);
		all[callbacks.length] = new MigrationCommit();
		return all;
	}

	@Override
	public boolean supports(Event event, Context context) {
		return event == Event.BEFORE_MIGRATE || event == Event.AFTER_MIGRATE || event == Event.AFTER_MIGRATE_APPLIED;
	}

	@Override
	public boolean canHandleInTransaction(Event event, Context context) {
		return true;
	}

	@Override
	public void handle(Event event, Context context) {
		try {
			Connection connection = context.getConnection();
			if (connection.isWrapperFor(Versions.class)) {
				String history = context.getConfiguration().getTable();
				try {
					commit(event, connection, history);
				}
				catch (SQLException ex) {
					if (FailureOutcome.of(ex) != FailureOutcome.ROLLED_BACK) {
						throw ex;
					}
					// the next run of Flyway would find no new script, and commit nothing
					connection.rollback();
					commit(event, connection, history);
				}
			}
		}
		catch (SQLException ex) {
			throw new FlywayException("The migrated data could not be committed as a version: " + ex.getMessage(), ex);
		}
	}

	private static void commit(Event event, Connection connection, String history) throws SQLException {
		BranchVersions versions = connection.unwrap(BranchVersions.class);
		if (!isDue(event, versions)) {
			return;
		}
		// Flyway's connection waits for the write lock before a statement, as
		// long as for a migration. The unwrapped one would give up much sooner.
		connection.createStatement().close();
		if (isDue(event, versions)) {
			String last = lastMigration(connection, history);
			if (last != null || event != Event.BEFORE_MIGRATE) {
				versions.commitMigrations(FLYWAY, "Migrations" + ((last != null) ? " up to " + last : ""));
			}
		}
		connection.commit();
	}

	private static boolean isDue(Event event, BranchVersions versions) throws SQLException {
		return event == Event.AFTER_MIGRATE_APPLIED || versions.resolve("HEAD").parents().isEmpty();
	}

	private static @Nullable String lastMigration(Connection connection, String history) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet rows = statement
					.executeQuery("SELECT coalesce('V' || version || ' ', '') || description FROM \""
							+ history.replace("\"", "\"\"") + "\" ORDER BY installed_rank DESC LIMIT 1")) {
			return rows.next() ? rows.getString(1) : null;
		}
	}

	@Override
	public String getCallbackName() {
		return "versions";
	}

}
