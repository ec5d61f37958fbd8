package io.github.dqlite4j.benchmarks.wide;

import java.util.ArrayList;
import java.util.List;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.RowMetadata;
import io.r2dbc.spi.Statement;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Runs statements with markers such as {@code $1}.
 *
 * @param connection the connection, for what the methods do not offer
 */
public record R2dbc(Connection connection) {

	/**
	 * Run a statement, and read all values of its rows.
	 */
	public Mono<List<List<Object>>> query(String sql, Object... parameters) {
		return execute(sql, parameters).concatMap((result) -> result.map(R2dbc::values)).collectList();
	}

	/**
	 * Run a statement, and emit the number of rows that it changed.
	 */
	public Mono<Long> update(String sql, Object... parameters) {
		return execute(sql, parameters).concatMap(Result::getRowsUpdated).reduce(0L, Long::sum);
	}

	/**
	 * Run work in a transaction, and commit it.
	 */
	public <T> Mono<T> inTransaction(Mono<T> body) {
		return Mono.from(this.connection.beginTransaction())
			.then(body)
			.delayUntil((answer) -> this.connection.commitTransaction());
	}

	private Flux<Result> execute(String sql, Object... parameters) {
		return Flux.defer(() -> {
			Statement statement = this.connection.createStatement(sql);
			for (int i = 0; i < parameters.length; i++) {
				statement.bind(i, parameters[i]);
			}
			return Flux.<Result>from(statement.execute());
		});
	}

	private static List<Object> values(Row row, RowMetadata metadata) {
		int columns = metadata.getColumnMetadatas().size();
		List<Object> values = new ArrayList<>(columns);
		for (int i = 0; i < columns; i++) {
			values.add(row.get(i));
		}
		return values;
	}

}
