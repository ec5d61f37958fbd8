package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Measures how long reads take through Boot's pool while its writers wait for a lock.
 * Requests arrive on a schedule, however slow the earlier ones are, and share as many
 * threads as Tomcat has. Each case has a new pool with the default settings.
 */
public final class BlockedPoolCheck {

	private static final int THREADS = 200;

	private static final Duration TICK = Duration.ofMillis(10);

	private static final int TICKS_A_SECOND = (int) Duration.ofSeconds(1).dividedBy(TICK);

	private static final int READS_A_SECOND = 50;

	private static final String WHOLE_LOCK = "SELECT 1 FOR UPDATE";

	private static final String WRITE = "UPDATE counter SET n = n + 1 WHERE id = 1";

	private static final List<Case> CASES = List.of(
			new Case("the whole lock for 1 s, 50 writes a second", WHOLE_LOCK, 1, 0, 50, 0),
			new Case("the whole lock for 10 s, 5 writes a second", WHOLE_LOCK, 10, 0, 5, 0),
			new Case("the whole lock for 10 s, 15 writes a second", WHOLE_LOCK, 10, 0, 15, 0),
			new Case("a row for 3 s, 40 writes a second", WRITE, 3, 0, 40, 0),
			new Case("a row for 3 s, 50 writes at once", WRITE, 3, 50, 0, 0),
			new Case("a row for 3 s, 110 writes at once", WRITE, 3, 110, 0, 0),
			new Case("a row for 3 s, 180 writes at once", WRITE, 3, 180, 0, 0),
			new Case("30 writes at once that each hold a row for 200 ms", "SELECT 1", 4, 30, 0, 200),
			new Case("100 writes at once that each hold a row for 50 ms", "SELECT 1", 4, 100, 0, 50));

	private final DataSource pool;

	private final Queue<Long> readNanos = new ConcurrentLinkedQueue<>();

	private final AtomicInteger failedReads = new AtomicInteger();

	private final AtomicInteger failedWrites = new AtomicInteger();

	private BlockedPoolCheck(DataSource pool) {
		this.pool = pool;
	}

	/**
	 * Run the check.
	 * @param args optionally the numbers of some cases, counted from 1
	 * @throws IOException if the node does not start
	 * @throws SQLException if a statement of the holder failed
	 * @throws EngineException if the node refuses to list its connections
	 */
	public static void main(String[] args) throws IOException, SQLException, EngineException {
		List<Case> cases = new ArrayList<>((args.length == 0) ? CASES : List.of());
		for (String number : args) {
			cases.add(CASES.get(Integer.parseInt(number) - 1));
		}
		ChildProcess.stopAllAtExit();
		PrintStream out = System.out;
		try (TemporaryDirectory directory = TemporaryDirectory.create("pool");
				NodeProcess node = NodeProcess.start(directory.path())) {
			String url = "jdbc:dqlite://" + node.address() + "/pool";
			Sql.execute(url, "CREATE TABLE counter (id INTEGER PRIMARY KEY, n INTEGER NOT NULL)",
					"INSERT INTO counter VALUES (1, 0)");
			// a warm-up
			measure(new Case("", WHOLE_LOCK, 2, 40, 0, 0), url, node);
			out.print(Report.line("case", "reads: median ms", "90 % ms", "longest ms", "failed reads", "failed writes",
					"connections"));
			for (Case measured : cases) {
				out.print(measure(measured, url, node));
			}
		}
	}

	private static String measure(Case measured, String url, NodeProcess node)
			throws SQLException, IOException, EngineException {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.properties("spring.datasource.url=" + url)
			.run(); Connection holder = DriverManager.getConnection(url)) {
			BlockedPoolCheck check = new BlockedPoolCheck(context.getBean(DataSource.class));
			check.awaitFullPool();
			NodeAddress address = NodeAddress.parse(node.address());
			int connections;
			try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
				holder.setAutoCommit(false);
				Sql.execute(holder, measured.lock());
				check.sendRequests(measured, threads, holder);
				connections = new ClusterAdministration(List.of(address), Duration.ofMinutes(1)).connections(address)
					.size();
				holder.commit();
			}
			Latencies reads = new Latencies(check.readNanos.stream().mapToLong(Long::longValue).toArray());
			return String.format(Locale.ROOT, "| %s | %,.0f | %,.0f | %,.0f | %d | %d of %d | %d |%n", measured.title(),
					reads.millis(50), reads.millis(90), reads.millis(100), check.failedReads.get(),
					check.failedWrites.get(), measured.writesUntil(measured.ticks()), connections);
		}
	}

	/**
	 * HikariCP opens its connections in the background.
	 */
	private void awaitFullPool() throws SQLException {
		HikariDataSource hikari = this.pool.unwrap(HikariDataSource.class);
		this.pool.getConnection().close();
		Awaiting.until("the pool has connected",
				() -> hikari.getHikariPoolMXBean().getIdleConnections() == hikari.getMaximumPoolSize());
	}

	/**
	 * The holder runs ten statements a second, so the node takes it for one that works.
	 */
	private void sendRequests(Case measured, ExecutorService threads, Connection holder) throws SQLException {
		long start = System.nanoTime();
		int writes = 0;
		for (int tick = 1; tick <= measured.ticks(); tick++) {
			long due = start + TICK.toNanos() * tick;
			CommittingLoad.pauseUntil(due);
			for (; writes < measured.writesUntil(tick); writes++) {
				threads.execute(() -> write(measured.holdMillis()));
			}
			if (tick % (TICKS_A_SECOND / READS_A_SECOND) == 0) {
				threads.execute(() -> read(due));
			}
			if (tick % (TICKS_A_SECOND / 10) == 0) {
				Sql.execute(holder, measured.lock());
			}
		}
	}

	private void write(int holdMillis) {
		try (Connection connection = this.pool.getConnection()) {
			connection.setAutoCommit(false);
			Sql.execute(connection, WRITE);
			CommittingLoad.pauseUntil(System.nanoTime() + Duration.ofMillis(holdMillis).toNanos());
			connection.commit();
		}
		catch (SQLException ex) {
			this.failedWrites.incrementAndGet();
		}
	}

	private void read(long due) {
		try (Connection connection = this.pool.getConnection()) {
			Sql.number(connection, "SELECT n FROM counter WHERE id = 1");
		}
		catch (SQLException ex) {
			this.failedReads.incrementAndGet();
		}
		this.readNanos.add(System.nanoTime() - due);
	}

	/**
	 * A holder, and the writers behind it.
	 *
	 * @param title the text in the table
	 * @param lock the statement of the holder
	 * @param seconds for how long it holds its lock, and requests arrive
	 * @param burst the writes that arrive first, all at once
	 * @param writesASecond the further writes
	 * @param holdMillis for how long each writer keeps its row
	 */
	private record Case(String title, String lock, int seconds, int burst, int writesASecond, int holdMillis) {

		int ticks() {
			return this.seconds * TICKS_A_SECOND;
		}

		int writesUntil(int tick) {
			return this.burst + this.writesASecond * tick / TICKS_A_SECOND;
		}

	}

	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class })
	static class Application {

	}

}
