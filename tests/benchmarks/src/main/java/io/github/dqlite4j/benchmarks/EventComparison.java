package io.github.dqlite4j.benchmarks;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEvents;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ImportClusterEvents;
import io.github.dqlite4j.testing.Sql;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Measures events for all instances on three dqlite nodes, beside {@code NOTIFY} on
 * PostgreSQL with two standbys. The two take turns.
 */
public final class EventComparison {

	private static final String USAGE = """
			Usage: EventComparison SCRIPT [options]
			  --seconds N     the length of a round (3)
			  --rounds N      the rounds after a warm-up (5)
			  --clients N     the clients of the concurrent workload (8)
			""";

	private final BlockingQueue<Long> delays = new LinkedBlockingQueue<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final PrintStream out = System.out;

	private final long roundNanos;

	private final int rounds;

	private final int clients;

	private EventComparison(Arguments arguments) {
		this.roundNanos = (long) (arguments.positive("--seconds", 3) * 1e9);
		this.rounds = arguments.count("--rounds", 5);
		this.clients = arguments.count("--clients", 8);
	}

	/**
	 * Run the comparison.
	 * @param args the script that starts PostgreSQL, and the options
	 */
	public static void main(String[] args) throws Exception {
		EventComparison comparison = Arguments.parseOrExit(USAGE, List.of(args).subList(1, args.length),
				EventComparison::new);
		ChildProcess.stopAllAtExit();
		try (Servers dqlite = new Servers(Peer.JDBC, Setup.PRODUCTION, Duration.ZERO, args[0], Map.of());
				Servers postgresql = new Servers(Peer.POSTGRESQL, Setup.PRODUCTION, Duration.ZERO, args[0], Map.of())) {
			comparison.run(dqlite, postgresql.url(Route.DIRECT, 0));
		}
		finally {
			comparison.threads.shutdownNow();
		}
	}

	private void run(Servers dqlite, String postgresql) throws Exception {
		try (ConfigurableApplicationContext publisher = instance(dqlite.url(Route.DIRECT, 0));
				ConfigurableApplicationContext listener = instance(dqlite.url(Route.DIRECT, 1));
				ConfigurableApplicationContext third = instance(dqlite.url(Route.DIRECT, 2));
				HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(postgresql);
			listener.getBean(Application.class).arrivals = this::arrived;
			listen(postgresql, this::arrived);
			for (ConfigurableApplicationContext other : List.of(publisher, third)) {
				listen(postgresql, other.getBean(Application.class).arrivals);
			}
			ClusterEvents events = publisher.getBean(ClusterEvents.class);
			JdbcTemplate notifying = new JdbcTemplate(pool);
			List<Side> sides = List.of(
					Side.of("dqlite", publisher.getBean(DataSource.class), (time) -> events.publish(new Sent(time))),
					Side.of("PostgreSQL", pool,
							(time) -> notifying.queryForList("SELECT pg_notify('sent', ?)", Long.toString(time))));
			printCost(sides);
			printLatency(sides);
			this.threads.shutdownNow();
			this.out.printf(
					"%n| idle | nodes, %% of a core | pollers, %% of a core | has written |%n|---|---:|---:|---|%n");
			printIdle("three instances", dqlite);
		}
		printIdle("no instance", dqlite);
	}

	private static ConfigurableApplicationContext instance(String url) {
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.logStartupInfo(false)
			.properties("spring.datasource.url=" + url);
		String secret = Servers.password(url);
		return ((secret != null) ? builder.properties("spring.datasource.dqlite.secret=" + secret) : builder).run();
	}

	/**
	 * Uses reflection, because only the profile adds PostgreSQL's driver.
	 */
	private void listen(String url, LongConsumer arrivals) throws SQLException, ReflectiveOperationException {
		Method receive = Class.forName("org.postgresql.PGConnection").getMethod("getNotifications", int.class);
		Method payload = Class.forName("org.postgresql.PGNotification").getMethod("getParameter");
		Connection connection = Servers.connect(url);
		Sql.execute(connection, "LISTEN sent");
		this.threads.submit(() -> {
			try (connection) {
				while (!Thread.interrupted()) {
					for (Object notification : (Object[]) receive.invoke(connection, 500)) {
						arrivals.accept(Long.parseLong((String) payload.invoke(notification)));
					}
				}
				return true;
			}
		});
	}

	private void arrived(long sentAt) {
		this.delays.add(System.nanoTime() - sentAt);
	}

	private Latencies awaitArrivals(int count) throws InterruptedException {
		long[] nanos = new long[count];
		for (int i = 0; i < count; i++) {
			nanos[i] = Objects.requireNonNull(this.delays.poll(1, TimeUnit.MINUTES), "An event has not arrived");
		}
		return new Latencies(nanos);
	}

	private void printCost(List<Side> sides) throws InterruptedException, ExecutionException {
		this.out.printf(
				"| transactions | clients | without an event /s | with one /s | with / without |%n|---|---:|---:|---:|---:|%n");
		for (int count : List.of(1, this.clients)) {
			double[][] rates = new double[4][this.rounds];
			for (int round = -1; round < this.rounds; round++) {
				for (int turn = 0; turn < rates.length; turn++) {
					int load = Math.floorMod(turn + round, rates.length);
					rates[load][Math.max(round, 0)] = rate(sides.get(load / 2), load % 2 == 1, count);
				}
			}
			for (int side = 0; side < 2; side++) {
				double without = median(rates[2 * side]);
				double with = median(rates[2 * side + 1]);
				this.out.printf(Locale.ROOT, "| %s | %d | %,.0f | %,.0f | %.2f |%n", sides.get(side).name(), count,
						without, with, with / without);
			}
		}
	}

	private double rate(Side side, boolean publishes, int count) throws InterruptedException, ExecutionException {
		long start = System.nanoTime();
		Callable<Integer> client = () -> save(side, publishes, Duration.ZERO);
		int commits = 0;
		for (Future<Integer> result : this.threads.invokeAll(Collections.nCopies(count, client))) {
			commits += result.get();
		}
		double rate = commits * 1e9 / (System.nanoTime() - start);
		awaitArrivals(publishes ? commits : 0);
		return rate;
	}

	/**
	 * Commit for one round. Random pauses keep the commits out of step with the polls.
	 */
	private int save(Side side, boolean publishes, Duration longestPause) {
		int commits = 0;
		for (long start = System.nanoTime(); System.nanoTime() - start < this.roundNanos; commits++) {
			side.transactions().executeWithoutResult((status) -> {
				side.jdbc().update("INSERT INTO note (name) VALUES (?)", Database.SALE_NAME);
				if (publishes) {
					side.publish().accept(System.nanoTime());
				}
			});
			LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(longestPause.toNanos() + 1));
		}
		return commits;
	}

	private void printLatency(List<Side> sides) throws InterruptedException {
		Map<String, Latencies> results = new LinkedHashMap<>();
		for (int round = 0; round < this.rounds; round++) {
			for (Side side : sides) {
				results.merge(side.name(), awaitArrivals(save(side, true, Duration.ofMillis(20))),
						(earlier, later) -> Latencies.join(List.of(earlier, later)));
			}
		}
		this.out.printf("%n| latency | events | 50 %% ms | 99 %% ms |%n|---|---:|---:|---:|%n");
		results.forEach((name, times) -> this.out.printf(Locale.ROOT, "| %s | %,d | %.1f | %.1f |%n", name,
				times.count(), times.millis(50), times.millis(99)));
	}

	private void printIdle(String name, Servers dqlite) throws SQLException, InterruptedException {
		try (Connection connection = Servers.connect(dqlite.url(Route.DIRECT, 0))) {
			TimeUnit.NANOSECONDS.sleep(this.roundNanos);
			long version = Sql.number(connection, "PRAGMA data_version");
			double nodes = dqlite.cpuNanos();
			double pollers = pollerNanos();
			long nanos = this.roundNanos * this.rounds;
			TimeUnit.NANOSECONDS.sleep(nanos);
			this.out.printf(Locale.ROOT, "| %s | %.2f | %.2f | %s |%n", name, (dqlite.cpuNanos() - nodes) * 100 / nanos,
					(pollerNanos() - pollers) * 100 / nanos,
					(Sql.number(connection, "PRAGMA data_version") != version) ? "yes" : "no");
		}
	}

	private static double pollerNanos() {
		ThreadMXBean clock = ManagementFactory.getThreadMXBean();
		return Arrays.stream(clock.dumpAllThreads(false, false, 0))
			.filter((thread) -> thread.getThreadName().equals("dqlite-event-poller"))
			.mapToLong((thread) -> clock.getThreadCpuTime(thread.getThreadId()))
			.sum();
	}

	private static double median(double[] values) {
		return Arrays.stream(values).sorted().toArray()[values.length / 2];
	}

	private record Side(String name, JdbcTemplate jdbc, TransactionTemplate transactions, LongConsumer publish) {

		static Side of(String name, DataSource pool, LongConsumer publish) {
			JdbcTemplate jdbc = new JdbcTemplate(pool);
			jdbc.execute("CREATE TABLE note (id BIGSERIAL PRIMARY KEY, name TEXT NOT NULL)");
			return new Side(name, jdbc, new TransactionTemplate(new JdbcTransactionManager(pool)), publish);
		}

	}

	record Sent(long nanoTime) {
	}

	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DqliteEventsAutoConfiguration.class })
	@ImportClusterEvents(Sent.class)
	static class Application {

		volatile LongConsumer arrivals = (time) -> {
		};

		@EventListener
		void on(Sent event) {
			this.arrivals.accept(event.nanoTime());
		}

	}

}
