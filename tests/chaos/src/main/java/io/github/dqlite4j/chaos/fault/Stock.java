package io.github.dqlite4j.chaos.fault;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;

/**
 * A database of {@link Sheets} that is larger than the cache of nodes on failing disks.
 * The workloads fit their caches, so this makes the nodes read their pages and use
 * temporary files. Between the calls, all rows have the same version.
 */
final class Stock {

	private static final int MEGABYTES = 12;

	static final int ROWS = MEGABYTES * Sheets.PER_MEGABYTE;

	private static final String DATABASE = "stock";

	private final ChaosCluster cluster;

	/** The last version that was acknowledged. */
	private int version;

	/**
	 * Create the rows if they are missing.
	 */
	Stock(ChaosCluster cluster) {
		this.cluster = cluster;
		cluster.repeat(DATABASE, (connection) -> {
			connection.setAutoCommit(false);
			if (Sql.number(connection, "SELECT count(*) FROM sqlite_schema WHERE name = 'sheet'") == 0) {
				Sheets.create(connection, MEGABYTES);
			}
			connection.commit();
			return true;
		});
	}

	/**
	 * Read all rows, and check them.
	 */
	void verify() {
		this.cluster.repeat(DATABASE, this::verify);
	}

	/**
	 * Write all rows twice in one transaction, which rewrites its temporary file.
	 */
	void rewrite() {
		this.cluster.repeat(DATABASE, (connection) -> {
			connection.setAutoCommit(false);
			int old = verify(connection);
			Sql.execute(connection, Sheets.write(0, ROWS, 1, old + 1), Sheets.write(0, ROWS, 1, old + 2));
			connection.commit();
			this.version = old + 2;
			return true;
		});
	}

	/**
	 * Change the version of some rows in one commit, and change it back in another.
	 * Followers only get the changed bytes, and so need the old pages.
	 */
	void touch(List<Integer> ids) {
		String list = ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
		for (String version : List.of("-1", "(SELECT max(version) FROM sheet)")) {
			this.cluster.repeat(DATABASE, (connection) -> {
				Sql.execute(connection, "UPDATE sheet SET version = " + version + " WHERE id IN (" + list + ")");
				return true;
			});
		}
	}

	private int verify(Connection connection) throws SQLException {
		List<String> rows = Sheets.read(connection, "true");
		int found = rows.isEmpty() ? 0 : Integer.parseInt(rows.get(0).split("\\|")[1]);
		if (!rows.equals(IntStream.range(0, ROWS).mapToObj((id) -> id + "|" + found).toList())) {
			throw new ViolationException(Anomaly.TORN, rows.stream().filter((row) -> row.endsWith("|" + found)).count()
					+ " of " + ROWS + " rows of the stock are right, and have version " + found);
		}
		if (found < this.version) {
			throw new ViolationException(Anomaly.LOST, "the stock has version " + found + ", not " + this.version);
		}
		return found;
	}

}
