package io.github.dqlite4j.tool.internal.convert;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Versions;

/**
 * A database without versions, or one branch of a database that has them.
 *
 * @param options the options for a connection to it
 * @param branch the name of the branch, or {@code null}
 */
record Target(ConnectionOptions options, @Nullable String branch) {

	/**
	 * Return a database, or all its branches, beginning with the main one.
	 * @throws CommandFailure if it has no tables, or if a member could not run the result
	 */
	static List<Target> allOf(ConnectionOptions options) throws SQLException {
		Target plain = new Target(options, null);
		try (Connection connection = plain.connectToRead()) {
			if (!connection.unwrap(CatalogConnection.class).allHaveForms()) {
				throw new CommandFailure(
						"Nothing was changed: not every member of the cluster is known to run the engine"
								+ " of this release. Finish the rolling upgrade first. 'dqlite cluster' names the members that the"
								+ " switch of the log format waits for.");
			}
			Statements database = new Statements(connection);
			if (!database.rows(VersionDatabases.HAS_VERSIONS).isEmpty()) {
				return branches(options);
			}
			if (Schema.read(database).tables().isEmpty()) {
				// a node opens a database of any name
				throw new CommandFailure(
						"The database has no tables, so there is nothing to convert. Is its name right?");
			}
		}
		return List.of(plain);
	}

	private static List<Target> branches(ConnectionOptions options) throws SQLException {
		try (Connection main = onBranch(options, Versions.MAIN).connectToRead()) {
			return Stream
				.concat(Stream.of(Versions.MAIN), main.unwrap(Versions.class).branches().stream().map(Branch::name))
				.distinct()
				.map((name) -> onBranch(options, name))
				.toList();
		}
	}

	private static Target onBranch(ConnectionOptions options, String branch) {
		return new Target(options.toBuilder().set(OptionKey.BRANCH, branch).build(), branch);
	}

	/**
	 * Return what messages call it.
	 */
	String name() {
		return (this.branch != null) ? "the branch '" + this.branch + "'"
				: "the database '" + this.options.database() + "'";
	}

	Connection connectToRead() throws SQLException {
		Connection connection = new DqliteDataSource(this.options).getConnection();
		connection.setReadOnly(true);
		return connection;
	}

	/**
	 * Open a connection whose transaction has the whole lock from its first statement on,
	 * and never continues in another session.
	 */
	Connection connectToWrite() throws SQLException {
		return new DqliteDataSource(this.options.toBuilder()
			.set(OptionKey.TRANSACTION_MODE, "immediate")
			.set(OptionKey.ROW_LOCKS, "false")
			.set(OptionKey.REPLAY, "false")
			.build()).getConnection();
	}

	/**
	 * Refuse a branch on which a merge waits, since that has rows in their old forms.
	 */
	void requireNoOpenMerge() throws SQLException {
		if (this.branch == null) {
			return;
		}
		try (Connection connection = connectToRead();
				Statement statement = connection.createStatement();
				ResultSet merge = statement.executeQuery("SELECT 1 FROM dolt_merge_status WHERE is_merging")) {
			if (merge.next()) {
				throw new CommandFailure("Nothing was changed: " + name()
						+ " has a merge that is not finished. Finish or abort it first.");
			}
		}
	}

}
