package io.github.dqlite4j.benchmarks;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * One client that sums a column of decimals again and again. Each sum must be exact.
 */
final class DecimalSum implements Load {

	static final String NAME = "decimal_sum";

	static final int ROWS = 1_000_000;

	/**
	 * Spreads the amounts over the range.
	 */
	private static final long STRIDE = 7919;

	private static final long CENTS = 10_000_000;

	/**
	 * Few enough for the timeouts, also on a busy machine.
	 */
	private static final int ROWS_PER_INSERT = 50_000;

	/**
	 * Stores the same amounts as a translated statement would, but sooner.
	 */
	private static final String FILL = """
			/* verbatim */ INSERT INTO payment
			WITH RECURSIVE n (i) AS (SELECT %d UNION ALL SELECT i + 1 FROM n WHERE i < %d)
			SELECT i, CAST(i AS BIGINT) * %d %% %d / 100.0 FROM n""";

	private final Connection connection;

	private final BigDecimal expected;

	DecimalSum(Peer peer, String url, int rows) throws SQLException {
		this.expected = BigDecimal.valueOf(LongStream.rangeClosed(1, rows).map((i) -> i * STRIDE % CENTS).sum(), 2);
		this.connection = Servers.connect(url);
		try (Statement statement = this.connection.createStatement()) {
			statement.execute("CREATE TABLE payment (id INTEGER PRIMARY KEY, amount NUMERIC(12,2) NOT NULL)");
			for (int done = 0; done < rows; done += ROWS_PER_INSERT) {
				statement.execute(String.format(Locale.ROOT, FILL, done + 1, Math.min(done + ROWS_PER_INSERT, rows),
						STRIDE, CENTS));
			}
			if (peer == Peer.POSTGRESQL) {
				// or it would plan without statistics, and vacuum during the rounds
				statement.execute("VACUUM ANALYZE payment");
			}
		}
	}

	@Override
	public void operate(int client) throws SQLException {
		try (PreparedStatement query = this.connection.prepareStatement("SELECT sum(amount) FROM payment");
				ResultSet sum = query.executeQuery()) {
			sum.next();
			if (!this.expected.equals(sum.getBigDecimal(1))) {
				throw new IllegalStateException("The sum is " + sum.getString(1) + " instead of " + this.expected);
			}
		}
	}

	@Override
	public void verify() {
		// nothing is written, and each operation has checked its sum
	}

	@Override
	public void close() throws SQLException {
		this.connection.close();
	}

	/**
	 * The row of the report.
	 *
	 * @param rows the number of decimals
	 */
	record Size(int rows) implements Load.Shape {

		@Override
		public String title() {
			return String.format(Locale.ROOT, "sum of %,d decimals", this.rows);
		}

		@Override
		public int clients() {
			return 1;
		}

	}

}
