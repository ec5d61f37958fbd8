package io.github.dqlite4j.benchmarks.wide;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.github.dqlite4j.benchmarks.Side;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactoryOptions;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application's ways to one database of one side. Each is opened on its first use.
 */
public final class Client implements AutoCloseable {

	/**
	 * A statement that takes longer fails its row.
	 */
	static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final Side side;

	private final String url;

	private final List<Jdbc> jdbc = new ArrayList<>();

	private final List<R2dbc> r2dbc = new ArrayList<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private @Nullable ConfigurableApplicationContext application;

	Client(Side side, String database) {
		this.side = side;
		this.url = side.url(database) + (side.isPostgresql() ? "" : "&readTimeout=" + TIMEOUT.toSeconds() + "s");
	}

	Side side() {
		return this.side;
	}

	/**
	 * Open what an API needs, so that no operation includes that.
	 */
	void open(Kind.Api api) throws SQLException {
		switch (api) {
			case JDBC -> jdbc();
			case JPA -> application();
			case R2DBC -> r2dbc(0);
		}
	}

	Jdbc jdbc() throws SQLException {
		return jdbc(0);
	}

	private Jdbc jdbc(int index) throws SQLException {
		while (this.jdbc.size() <= index) {
			this.jdbc.add(new Jdbc(this.url, this.side.password()));
		}
		return this.jdbc.get(index);
	}

	List<Object> inThreads(int clients, int repeats, Kind.JdbcWork work, Draw draw)
			throws SQLException, InterruptedException, ExecutionException {
		List<Callable<Object>> tasks = new ArrayList<>();
		for (int i = 0; i < clients; i++) {
			Jdbc connection = jdbc(i);
			Draw own = draw.split();
			tasks.add(() -> {
				List<Object> answers = new ArrayList<>();
				while (answers.size() < repeats) {
					answers.add(work.run(connection, own));
				}
				return answers;
			});
		}
		List<Object> answers = new ArrayList<>();
		for (Future<Object> future : this.threads.invokeAll(tasks)) {
			answers.add(future.get());
		}
		return answers;
	}

	<B> B bean(Class<B> type) {
		return application().getBean(type);
	}

	@Nullable Object inJpaTransaction(Supplier<@Nullable Object> work) {
		return bean(TransactionTemplate.class).<@Nullable Object>execute((status) -> work.get());
	}

	private ConfigurableApplicationContext application() {
		if (this.application == null) {
			this.application = JpaApplication.start(this.url, this.side.password());
		}
		return this.application;
	}

	@Nullable Object withR2dbc(int clients, int repeats, Kind.R2dbcWork work, Draw draw) {
		List<Mono<?>> tasks = new ArrayList<>();
		for (int i = 0; i < clients; i++) {
			R2dbc connection = r2dbc(i);
			Draw own = draw.split();
			tasks.add(Mono.defer(() -> work.run(connection, own)).repeat(repeats - 1).collectList());
		}
		return Flux.mergeSequential(tasks).collectList().block(TIMEOUT);
	}

	private R2dbc r2dbc(int index) {
		while (this.r2dbc.size() <= index) {
			ConnectionFactoryOptions.Builder options = ConnectionFactoryOptions
				.parse(this.url
					.replaceFirst("jdbc:postgresql://(.*)\\?user=(\\w+).*", "r2dbc:postgresql://$2@$1?sslMode=require")
					.replaceFirst("jdbc:", "r2dbc:"))
				.mutate();
			String password = this.side.password();
			if (password != null) {
				options.option(ConnectionFactoryOptions.PASSWORD, password);
			}
			this.r2dbc.add(new R2dbc(
					Objects.requireNonNull(Mono.from(ConnectionFactories.get(options.build()).create()).block())));
		}
		return this.r2dbc.get(index);
	}

	/**
	 * Close the connections outside the application's pool, which ends what a failed
	 * operation has left open.
	 */
	void disconnect() throws SQLException {
		while (!this.jdbc.isEmpty()) {
			this.jdbc.removeLast().close();
		}
		while (!this.r2dbc.isEmpty()) {
			Mono.from(this.r2dbc.removeLast().connection().close()).onErrorComplete().block();
		}
	}

	@Override
	public void close() throws SQLException {
		this.threads.shutdownNow();
		if (this.application != null) {
			this.application.close();
		}
		disconnect();
	}

}
