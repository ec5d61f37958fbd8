package io.github.dqlite4j.r2dbc;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.r2dbc.spi.Clob;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ValidationDepth;
import org.reactivestreams.Publisher;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingOperationError;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import static io.github.dqlite4j.r2dbc.Database.await;
import static io.github.dqlite4j.r2dbc.Database.query;
import static io.github.dqlite4j.r2dbc.Database.update;

/**
 * Uses a pool from event loops that BlockHound watches, and prints the blocking calls.
 */
final class EventLoopMain {

	private static final List<String> blocking = new CopyOnWriteArrayList<>();

	private EventLoopMain() {
	}

	public static void main(String[] arguments) {
		BlockHound.install((builder) -> builder.blockingMethodCallback((method) -> {
			blocking.add(method.toString());
			new BlockingOperationError(method).printStackTrace();
		}));
		ConnectionFactory pool = ConnectionFactories.get(arguments[0].replace("r2dbc:", "r2dbc:pool:"));
		await(Flux.range(1, 40)
			.flatMap((id) -> Flux.usingWhen(Mono.from(pool.create()).subscribeOn(Schedulers.parallel()),
					(connection) -> use(connection, id), (connection) -> onLoop(connection.close()))));
		await(onLoop(ConnectionFactories.get(arguments[0]).create()).concatMap(Connection::close));
		System.out.println("blocking calls: " + blocking);
		await(onLoop(Mono.fromRunnable(() -> LockSupport.parkNanos(1))));
		System.out.println("noticed a blocking call: " + !blocking.isEmpty());
	}

	private static Flux<Object> use(Connection connection, int id) {
		List<Supplier<Publisher<?>>> steps = List.of(() -> connection.validate(ValidationDepth.REMOTE),
				() -> connection.setStatementTimeout(Duration.ofHours(1)), connection::beginTransaction,
				() -> Database.values(connection.createStatement("insert into item values ($1, $2)")
					.bind(0, id)
					.bind(1, Clob.from(Mono.just("item " + id)))
					.returnGeneratedValues("id")
					.execute()),
				() -> connection.createSavepoint("s"),
				() -> update(connection, "select * from nowhere").onErrorComplete(),
				() -> connection.rollbackTransactionToSavepoint("s"), connection::commitTransaction,
				() -> onLoop(query(connection, Database.ENDLESS_ROWS)).take(1000),
				() -> query(connection, Database.ENDLESS_QUERY).take(Duration.ofMillis(5)),
				() -> Database.counts(connection.createBatch().add("delete from item where id = 0").execute()));
		return Flux.fromIterable(steps).concatMap((step) -> onLoop(Flux.<Object>defer(() -> Flux.from(step.get()))));
	}

	private static <T> Flux<T> onLoop(Publisher<T> publisher) {
		return Flux.from(publisher).subscribeOn(Schedulers.parallel()).publishOn(Schedulers.parallel());
	}

}
