package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

import io.github.dqlite4j.testing.Sql;

/**
 * The tables of {@link QueryComparison}: two years of a shop in 205,000 rows, which are
 * the same in each run.
 */
final class Shop {

	private static final int CUSTOMERS = 5_000;

	private static final int ORDERS = 60_000;

	private static final int LINES = 132_000;

	private static final int CONTACTS = 4_000;

	private static final int ARTICLE_LENGTH = 20_000;

	private static final int ROWS_PER_BATCH = 5_000;

	private static final int DAY = 86_400;

	private static final LocalDateTime OPENING = LocalDateTime.of(2024, 1, 1, 0, 0);

	private static final List<String> SYLLABLES = List.of("an", "Be", "ço", "di", "Él", "fu", "Go", "hä", "ki", "Lo",
			"mu", "Ör", "pa", "Ri", "su", "Zo");

	private final Random random = new Random(1);

	private final Connection connection;

	private Shop(Connection connection) {
		this.connection = connection;
	}

	/**
	 * Create and fill the tables. Only PostgreSQL is told to gather statistics.
	 */
	static void create(Connection connection, Peer peer) throws SQLException {
		Sql.execute(connection, "create table customer (id integer primary key, mail text not null)",
				"""
						create table orders (id integer primary key, customer integer not null, status text not null,
							made timestamp not null, shipped timestamp, billed timestamptz not null, paid timestamptz,
							doc jsonb, recipient text %s not null)""".formatted(
						(peer == Peer.POSTGRESQL) ? "collate \"und-x-icu\"" : ""),
				"create index on orders (status)", "create index on orders (made)",
				"create index on orders (recipient)",
				"create table line (id integer primary key, product integer not null, quantity integer not null)",
				"create table article (id integer primary key, body text)");
		new Shop(connection).fill();
		if (peer == Peer.POSTGRESQL) {
			Sql.execute(connection, "vacuum analyze", "checkpoint");
		}
	}

	private void fill() throws SQLException {
		insert("customer values (?, ?)", CUSTOMERS,
				(id) -> List.of(id, "Customer." + id + ((id % 50 == 0) ? " at " : "@") + "example.org"));
		insert("orders values (?, ?, ?, ?, ?, ?, ?, cast(? as jsonb), ?)", ORDERS, this::order);
		insert("line values (?, ?, ?)", LINES,
				(id) -> List.of(id, this.random.nextInt(1000), 1 + this.random.nextInt(500)));
		for (String table : List.of("visit", "inquiry")) {
			Sql.execute(this.connection, "create table " + table
					+ " (id integer primary key, made timestamp, seen timestamptz, day date, name text)");
			insert(table + " values (?, ?, ?, ?, ?)", CONTACTS, (id) -> {
				LocalDateTime made = OPENING.minusDays(id).plusHours(this.random.nextInt(2));
				return List.of(id, made, made.atOffset(ZoneOffset.UTC), made.toLocalDate(), name());
			});
		}
		StringBuilder body = new StringBuilder();
		while (body.length() < ARTICLE_LENGTH) {
			body.append("<b>order</b> ").append(this.random.nextInt(ORDERS)).append("  is on\tits way.\n");
		}
		insert("article values (?, ?)", 1, (id) -> List.of(id, body.substring(0, ARTICLE_LENGTH)));
	}

	private List<Object> order(int id) {
		LocalDateTime made = OPENING.plusSeconds(730L * DAY * id / ORDERS)
			.plusNanos(1000L * this.random.nextInt(1_000_000));
		String doc = "{\"channel\": \"%s\", \"coupon\": %d, \"tags\": [\"gift\"]}"
			.formatted(this.random.nextBoolean() ? "web" : "app", this.random.nextInt(100));
		return List.of(id, 1 + this.random.nextInt(CUSTOMERS), (this.random.nextInt(100) < 89) ? "done" : "open", made,
				made.plusSeconds(this.random.nextInt(4 * DAY)), made.atOffset(ZoneOffset.UTC),
				made.plusSeconds(this.random.nextInt(4 * DAY)).atOffset(ZoneOffset.UTC), doc, name());
	}

	private String name() {
		return String.join("", this.random.ints(4, 0, SYLLABLES.size()).mapToObj(SYLLABLES::get).toList());
	}

	private void insert(String into, int rows, IntFunction<List<Object>> row) throws SQLException {
		this.connection.setAutoCommit(false);
		try (PreparedStatement insert = this.connection.prepareStatement("insert into " + into)) {
			for (int id = 1; id <= rows; id++) {
				bind(insert, row.apply(id));
				insert.addBatch();
				if (id % ROWS_PER_BATCH == 0 || id == rows) {
					insert.executeBatch();
					this.connection.commit();
				}
			}
		}
		this.connection.setAutoCommit(true);
	}

	static void bind(PreparedStatement statement, List<Object> values) throws SQLException {
		for (int i = 0; i < values.size(); i++) {
			statement.setObject(i + 1, values.get(i));
		}
	}

}
