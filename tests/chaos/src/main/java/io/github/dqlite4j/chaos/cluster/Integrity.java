package io.github.dqlite4j.chaos.cluster;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.testing.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets SQLite check indexes and foreign keys. The leader answers, so the result holds for
 * the other members once {@link Replicas} has found the same pages on them.
 */
public final class Integrity {

	private static final Logger logger = LoggerFactory.getLogger(Integrity.class);

	private Integrity() {
	}

	/**
	 * Check the databases of the workloads.
	 * @param cluster the cluster
	 * @return the violations
	 * @throws ViolationException if a database can't be read
	 */
	public static List<Violation> check(ChaosCluster cluster) {
		List<Violation> violations = new ArrayList<>();
		for (String database : cluster.databases()) {
			try (Connection connection = DriverManager.getConnection(cluster.url(database), "",
					cluster.setup().password())) {
				violations.addAll(check(connection, database));
			}
			catch (SQLException ex) {
				throw new ViolationException(Anomaly.UNEXPECTED_EXCEPTION, "the check of " + database + " failed", ex);
			}
		}
		logger.info("Indexes and foreign keys have {} violations", violations.size());
		return violations;
	}

	static List<Violation> check(Connection connection, String database) throws SQLException {
		return violations(database, Sql.rows(connection, "PRAGMA integrity_check"),
				Sql.rows(connection, "PRAGMA foreign_key_check"));
	}

	static List<Violation> violations(String database, List<String> faults, List<String> orphans) {
		List<Violation> violations = new ArrayList<>();
		if (!faults.equals(List.of("ok"))) {
			violations.add(new Violation(Anomaly.CORRUPT, database + ": " + faults));
		}
		if (!orphans.isEmpty()) {
			violations.add(new Violation(Anomaly.ORPHAN, database + " (table, rowid, parent, key): " + orphans));
		}
		return violations;
	}

}
