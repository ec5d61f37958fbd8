package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.testing.Sql;

/**
 * One client that commits prepared batches on a table whose primary key is a text. The
 * keys of a batch are scattered over the index.
 */
final class TextBatchLoad implements Load {

	private static final int BATCH = 100;

	private static final int FIRST_ROWS = 10_000;

	/** Odd, so that different numbers have different products. */
	private static final long SCATTER = 0x9E3779B97F4A7C15L;

	private static final String INSERT = "INSERT INTO voucher (uses, code) VALUES (?, ?)";

	private static final String UPDATE = "UPDATE voucher SET uses = uses + ? WHERE code = ?";

	private static final Totals TOTALS = new Totals("voucher", List.of("voucher.uses"));

	private final Connection connection;

	private final boolean updates;

	private long writes;

	private TextBatchLoad(String url, boolean updates) throws SQLException {
		this.updates = updates;
		this.connection = Servers.connect(url);
		Sql.execute(this.connection, "DROP TABLE IF EXISTS voucher",
				"CREATE TABLE voucher (code VARCHAR(255) PRIMARY KEY, uses INTEGER NOT NULL)");
		this.connection.setAutoCommit(false);
		commitBatch(INSERT, FIRST_ROWS);
	}

	static Load inserts(TransactionWorkload workload, Servers servers, int processes) throws SQLException {
		return new TextBatchLoad(servers.url(workload.route(), 0), false);
	}

	static Load updates(TransactionWorkload workload, Servers servers, int processes) throws SQLException {
		return new TextBatchLoad(servers.url(workload.route(), 0), true);
	}

	@Override
	public void operate(int client) throws SQLException {
		commitBatch(this.updates ? UPDATE : INSERT, BATCH);
	}

	private void commitBatch(String sql, int size) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			for (int i = 0; i < size; i++) {
				long row = this.updates ? this.writes % FIRST_ROWS : this.writes;
				statement.setInt(1, 1);
				statement.setString(2, "V-" + Long.toHexString(row * SCATTER));
				statement.addBatch();
				this.writes++;
			}
			statement.executeBatch();
		}
		this.connection.commit();
	}

	@Override
	public void verify() throws SQLException {
		TOTALS.verify(this.connection, this.updates ? FIRST_ROWS : this.writes, this.writes);
		this.connection.commit();
	}

	@Override
	public void close() throws SQLException {
		this.connection.close();
	}

}
