package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;

/**
 * Checks by their behaviour that servers have the recommended {@link Setup}. A setting
 * that was silently ignored would make its side look faster. Each method throws
 * {@link IllegalStateException} if something is off.
 */
final class SetupCheck {

	private SetupCheck() {
	}

	static void dqlite(String url, List<String> nodes, Map<String, String> settings) throws IOException, SQLException {
		nodes.forEach(SetupCheck::secret);
		archive(url, settings, Awaiting.DEADLINE);
	}

	static void secret(String node) {
		try {
			Sql.number(Database.url(node), "SELECT 1");
		}
		catch (SQLException ex) {
			require(ex.toString().contains("uses TLS"), node + " does not ask for the secret: " + ex);
			return;
		}
		require(false, node + " answers without the secret");
	}

	static void archive(String url, Map<String, String> settings, Duration timeout) throws IOException, SQLException {
		String location = settings.getOrDefault("archive", "");
		require(location.startsWith("file:"), "only an archive in a directory can be checked, not '" + location + "'");
		Archive archive = new Archive(ArchiveStore.open(location, Map.of()));
		Instant start = Instant.now();
		try (Connection connection = Servers.connect(url)) {
			Sql.execute(connection, "CREATE TABLE archive_probe (id INTEGER)", "INSERT INTO archive_probe VALUES (1)",
					"DROP TABLE archive_probe");
		}
		require(Awaiting.holdsWithin(timeout,
				() -> archive.histories()
					.stream()
					.flatMap((history) -> history.spans().stream())
					.anyMatch((span) -> span.to().toEpochMilli() >= start.toEpochMilli())),
				"a commit does not reach the archive");
		require(archive.histories().stream().allMatch((history) -> history.gaps() == 0), "the archive has a gap");
	}

	static void postgresql(String url, int standbys) throws SQLException {
		try (Connection connection = Servers.connect(url)) {
			require(Sql.number(connection, "SELECT count(*) FROM pg_stat_ssl WHERE NOT ssl") == 0,
					"PostgreSQL has a client or standby without TLS");
			require(Sql.number(connection,
					"SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'") == standbys,
					"PostgreSQL's quorum does not have " + standbys + " standbys");
			for (String setting : List.of("fsync", "synchronous_commit", "archive_mode")) {
				require(Sql.rows(connection, "SHOW " + setting).equals(List.of("on")),
						"PostgreSQL's " + setting + " is not on");
			}
			String segment = Sql.rows(connection, "SELECT pg_walfile_name(pg_switch_wal())").get(0);
			String archived = "SELECT count(*) FROM pg_stat_archiver WHERE last_archived_wal >= '" + segment + "'";
			require(Awaiting.holdsWithin(Awaiting.DEADLINE, () -> Sql.number(connection, archived) == 1),
					"PostgreSQL does not archive " + segment);
		}
	}

	static void require(boolean holds, String otherwise) {
		if (!holds) {
			throw new IllegalStateException("Discard these figures, the setup is not as recommended: " + otherwise);
		}
	}

}
