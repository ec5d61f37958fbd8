package io.github.dqlite4j.benchmarks;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.Statement;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Clients that repeat an operation, each on a connection of its own, and check each
 * answer.
 */
final class DriverLoad {

	private static final String SAVE = "INSERT INTO note (name) VALUES (?)";

	private final String url;

	private final Operation operation;

	private final int rows;

	private final AtomicLong numbers = new AtomicLong();

	DriverLoad(String url, Operation operation, int rows) {
		this.url = url;
		this.operation = operation;
		this.rows = rows;
	}

	/**
	 * Return the selects, saved rows or scanned rows per second.
	 */
	double withJdbc(int clients, Duration duration) throws SQLException, InterruptedException {
		List<java.sql.Connection> connections = new ArrayList<>();
		try {
			while (connections.size() < clients) {
				connections.add(Servers.connect(this.url));
			}
			long start = System.nanoTime();
			List<Long> counts = Writers.inThreads(clients, (client) -> () -> {
				long count = 0;
				do {
					count += operate(connections.get(client));
				}
				while (System.nanoTime() - start < duration.toNanos());
				return count;
			});
			return perSecond(counts, start);
		}
		finally {
			for (java.sql.Connection connection : connections) {
				connection.close();
			}
		}
	}

	/**
	 * Like {@link #withJdbc}. Each operation is subscribed when the one before completes.
	 */
	double withR2dbc(int clients, Duration duration) {
		ConnectionFactory factory = ConnectionFactories.get(r2dbcUrl());
		List<Connection> connections = Flux.range(0, clients)
			.<Connection>concatMap((client) -> factory.create())
			.toStream()
			.toList();
		try {
			long start = System.nanoTime();
			List<Long> counts = Flux.fromIterable(connections)
				.flatMap((connection) -> Mono.defer(() -> operate(connection))
					.repeat(() -> System.nanoTime() - start < duration.toNanos())
					.reduce(Long::sum), clients)
				.toStream()
				.toList();
			return perSecond(counts, start);
		}
		finally {
			Flux.fromIterable(connections).concatMap(Connection::close).blockLast();
		}
	}

	private String r2dbcUrl() {
		return this.url.replaceFirst("jdbc:postgresql://(.*)\\?user=(\\w+).*", "r2dbc:postgresql://$2@$1")
			.replaceFirst("jdbc:", "r2dbc:");
	}

	private static double perSecond(List<Long> counts, long start) {
		return counts.stream().mapToLong(Long::longValue).sum() * 1e9 / (System.nanoTime() - start);
	}

	private long operate(java.sql.Connection connection) throws SQLException {
		if (this.operation == Operation.SAVE) {
			try (PreparedStatement insert = connection.prepareStatement(SAVE, new String[] { "id" })) {
				insert.setString(1, Database.SALE_NAME);
				insert.executeUpdate();
				ResultSet keys = insert.getGeneratedKeys();
				return checked((keys.next() && keys.getLong(1) > 0) ? 1 : 0);
			}
		}
		boolean scan = this.operation == Operation.SCAN;
		try (PreparedStatement query = connection.prepareStatement(scan ? Database.SCAN : Database.SELECT)) {
			long key = nextKey();
			if (!scan) {
				query.setLong(1, key);
			}
			ResultSet found = query.executeQuery();
			long right = 0;
			while (found.next()) {
				right += (scan
						? isItem(found.getLong(1), found.getLong(2), found.getString(4)) && found.getDouble(3) > 0
						: isItem(key, found.getLong(1), found.getString(2))) ? 1 : 0;
			}
			return checked(right);
		}
	}

	private Mono<Long> operate(Connection connection) {
		long key = nextKey();
		Flux<Boolean> answers = switch (this.operation) {
			case SELECT -> rows(connection.createStatement(Database.SELECT.replace("?", "$1")).bind(0, key),
					(row) -> isItem(key, value(row, 0, Long.class), value(row, 1, String.class)));
			case SAVE -> rows(connection.createStatement(SAVE.replace("?", "$1"))
				.bind(0, Database.SALE_NAME)
				.returnGeneratedValues("id"), (row) -> value(row, 0, Long.class) > 0);
			case SCAN -> rows(connection.createStatement(Database.SCAN),
					(row) -> isItem(value(row, 0, Long.class), value(row, 1, Long.class), value(row, 3, String.class))
							&& value(row, 2, Double.class) > 0);
		};
		return answers.filter(Boolean::booleanValue).count().map(this::checked);
	}

	private static Flux<Boolean> rows(Statement statement, Predicate<Row> isRight) {
		return Flux.from(statement.execute()).concatMap((result) -> result.map((row, columns) -> isRight.test(row)));
	}

	private static <T> T value(Row row, int column, Class<T> type) {
		return Objects.requireNonNull(row.get(column, type));
	}

	private long nextKey() {
		return Database.key(this.numbers.getAndIncrement(), this.rows);
	}

	private static boolean isItem(long id, long stock, String name) {
		return stock == id % 1000 && name.startsWith("item ");
	}

	private long checked(long right) {
		long expected = (this.operation == Operation.SCAN) ? this.rows : 1;
		if (right != expected) {
			throw new IllegalStateException(
					"The " + this.operation.title() + " has " + right + " right rows instead of " + expected);
		}
		return right;
	}

	/**
	 * What a client repeats.
	 */
	enum Operation {

		SELECT("point select"), SAVE("save with a generated key"), SCAN("scan, in rows");

		private final String title;

		Operation(String title) {
			this.title = title;
		}

		String title() {
			return this.title;
		}

	}

}
