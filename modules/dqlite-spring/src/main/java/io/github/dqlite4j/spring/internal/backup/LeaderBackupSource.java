package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.BackupResult;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.Parameters;

/**
 * Copies the databases from the leader.
 */
public final class LeaderBackupSource implements BackupScheduler.Source {

	private final Cluster cluster;

	private final Turn turn;

	private final BackupListener listener;

	/**
	 * Create a source.
	 * @param turn whether this instance is the first in line
	 * @param listener checks each copy
	 */
	public LeaderBackupSource(Cluster cluster, Turn turn, BackupListener listener) {
		this.cluster = cluster;
		this.turn = turn;
		this.listener = new UnfinishedRestoreCheck(listener);
	}

	@Override
	public boolean isMine() throws IOException {
		return this.turn.isMine();
	}

	@Override
	public BackupScheduler.Survey survey() throws IOException {
		try (DatabaseDump dump = DatabaseDump.open(this.cluster, false, deadline())) {
			Optional<List<String>> listed = dump.databases();
			Set<String> databases = new TreeSet<>(listed.orElse(List.of()));
			// sequences and branches are part of the backup of their database
			databases.removeIf((name) -> name.startsWith("."));
			databases.add(this.cluster.options().database().value());
			return new BackupScheduler.Survey(dump.cluster().orElse(null), dump.recoveredFrom().orElse(null),
					List.copyOf(databases), listed.isPresent());
		}
	}

	@Override
	public boolean hasTables(String database) throws IOException {
		try (Session session = clusterOf(database).openSession(deadline());
				RowStream rows = session.query(
						"SELECT 1 FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' AND name <> ? LIMIT 1",
						Parameters.of(EventTable.NAME), this::deadline)) {
			return rows.next();
		}
		catch (EngineException ex) {
			throw new IOException("The database '" + database + "' can't be read: " + ex.getMessage(), ex);
		}
	}

	@Override
	public BackupResult copyTo(String database, Path file) throws IOException {
		return new DatabaseBackup(clusterOf(database), this.listener).run(file);
	}

	private Cluster clusterOf(String database) {
		return database.equals(this.cluster.options().database().value()) ? this.cluster
				: Cluster.shared(this.cluster.options().toBuilder().database(database).build());
	}

	private Deadline deadline() {
		return Deadline.after(this.cluster.options().leaderTimeout());
	}

	/**
	 * Tells whether this instance is the first in line to take the backups.
	 */
	@FunctionalInterface
	public interface Turn {

		/**
		 * Check whether this instance should take the backup.
		 */
		boolean isMine() throws IOException;

	}

}
