package io.github.dqlite4j.r2dbc;

import java.util.Arrays;
import java.util.Map;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Passes rows to a subscriber on another thread, and prints their number and sum.
 */
final class ManyRowsMain {

	private ManyRowsMain() {
	}

	public static void main(String[] arguments) {
		String sql = Database.NUMBERS + "select i, 'a row that needs some memory: ' || i from n limit " + arguments[1];
		long[] totals = Flux
			.usingWhen(ConnectionFactories.get(arguments[0]).create(),
					(connection) -> Flux.from(connection.createStatement(sql).execute())
						.concatMap((result) -> result
							.map((row) -> Map.entry(row.get(0, Long.class), row.get(1, String.class)))),
					Connection::close)
			.buffer(1000)
			.publishOn(Schedulers.single(), 8)
			.flatMapIterable((rows) -> rows, 8)
			.collect(() -> new long[2], (sums, row) -> {
				sums[0]++;
				sums[1] += row.getKey();
			})
			.block();
		System.out.println("rows and sum: " + Arrays.toString(totals));
	}

}
