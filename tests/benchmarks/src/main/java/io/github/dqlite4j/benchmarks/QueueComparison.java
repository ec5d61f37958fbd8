package io.github.dqlite4j.benchmarks;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Measures how many jobs a second four workers of each {@link JobQueue} do, in two
 * instances. Three nodes in the recommended {@link Setup} take turns with and without row
 * locks, and with PostgreSQL.
 */
public final class QueueComparison {

	private static final PrintStream OUT = System.out;

	private static final PrintStream ERRORS = System.err;

	private static final Duration JOB = Duration.ofMillis(100);

	private static final int JOBS = 160;

	/**
	 * For the warm-up, and for the one lock, under which the jobs take turns.
	 */
	private static final int FEW_JOBS = 32;

	private final Servers dqlite;

	private final Servers postgresql;

	private QueueComparison(Servers dqlite, Servers postgresql) {
		this.dqlite = dqlite;
		this.postgresql = postgresql;
	}

	/**
	 * Run the comparison.
	 * @param args the script that starts PostgreSQL, and optionally some queues, such as
	 * {@code quartz}
	 * @throws Exception if a server or a library fails, or a job has not run exactly once
	 */
	public static void main(String[] args) throws Exception {
		List<JobQueue> queues = (args.length == 1) ? List.of(JobQueue.values())
				: List.of(args)
					.subList(1, args.length)
					.stream()
					.map((name) -> JobQueue.valueOf(name.toUpperCase(Locale.ROOT)))
					.toList();
		ChildProcess.stopAllAtExit();
		Setup setup = Setup.PRODUCTION;
		try (Servers dqlite = new Servers(Peer.JDBC, setup, Duration.ZERO, args[0], Map.of());
				Servers postgresql = new Servers(Peer.POSTGRESQL, setup, Duration.ZERO, args[0], Map.of())) {
			OUT.print(Report.line("queue", "one lock", "row locks", "PostgreSQL", "row locks ÷ PostgreSQL"));
			for (JobQueue queue : queues) {
				new QueueComparison(dqlite, postgresql).compare(queue);
			}
			dqlite.checkSetup();
			postgresql.checkSetup();
		}
	}

	private void compare(JobQueue queue) throws Exception {
		for (Locking locking : List.of(Locking.ROW_LOCKS, Locking.POSTGRESQL)) {
			try (HikariDataSource pool = pool(locking, 0)) {
				queue.createTables(pool, locking);
				new JdbcTemplate(pool).execute("CREATE TABLE IF NOT EXISTS sent (id TEXT NOT NULL)");
			}
			run(queue, locking, FEW_JOBS);
		}
		Progress whole = run(queue, Locking.ONE_LOCK, FEW_JOBS);
		Progress rows = run(queue, Locking.ROW_LOCKS, JOBS);
		Progress theirs = run(queue, Locking.POSTGRESQL, JOBS);
		OUT.printf(Locale.ROOT, "| %s | %s | %s | %s | %.2f |%n", queue.title(), whole, rows, theirs,
				rows.perSecond() / theirs.perSecond());
	}

	private Progress run(JobQueue queue, Locking locking, int jobs) throws Exception {
		Progress progress = new Progress(jobs);
		try (HikariDataSource first = pool(locking, 0); HikariDataSource second = pool(locking, 1)) {
			JdbcTemplate jdbc = new JdbcTemplate(first);
			jdbc.update("DELETE FROM sent");
			List<JobQueue.Instance> instances = new ArrayList<>();
			try {
				for (DataSource pool : List.of(first, second)) {
					instances.add(queue.open(pool, locking, new Mails(pool, progress)));
				}
				for (int i = 0; i < jobs; i++) {
					instances.get(0).add().accept(UUID.randomUUID().toString());
				}
				instances.forEach((instance) -> instance.start().run());
				progress.open.await(2, TimeUnit.MINUTES);
			}
			finally {
				for (JobQueue.Instance instance : instances) {
					instance.stop().close();
				}
			}
			List<?> sent = jdbc.queryForList("SELECT id FROM sent", String.class);
			if (sent.size() != jobs || Set.copyOf(sent).size() != jobs) {
				throw new IllegalStateException(queue.title() + " with " + locking + " has committed " + sent.size()
						+ " runs of " + Set.copyOf(sent).size() + " jobs, and not " + jobs);
			}
		}
		return progress;
	}

	private HikariDataSource pool(Locking locking, int process) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(locking.url(this.dqlite, this.postgresql, Route.DIRECT, process));
		pool.setPassword(Servers.password(pool.getJdbcUrl()));
		return pool;
	}

	/**
	 * The job. It writes a row, and then waits for a mail server within its transaction.
	 */
	public static final class Mails {

		private final JdbcTemplate jdbc;

		private final TransactionTemplate transaction;

		private final Progress progress;

		Mails(DataSource pool, Progress progress) {
			this.jdbc = new JdbcTemplate(pool);
			this.transaction = new TransactionTemplate(new JdbcTransactionManager(pool));
			this.progress = progress;
		}

		/**
		 * Do a job.
		 * @param id its ID
		 */
		public void send(String id) {
			this.progress.start.compareAndSet(0, System.nanoTime());
			try {
				this.transaction.executeWithoutResult((status) -> {
					this.jdbc.update("INSERT INTO sent (id) VALUES (?)", id);
					CommittingLoad.pauseUntil(System.nanoTime() + JOB.toNanos());
				});
			}
			catch (RuntimeException ex) {
				failed(ex);
				throw ex;
			}
			this.progress.end.set(System.nanoTime());
			this.progress.open.countDown();
		}

		void failed(RuntimeException failure) {
			if (this.progress.failures.isEmpty()) {
				ERRORS.println("The first failure of a queue: " + failure);
			}
			this.progress.failures.add(failure);
		}

	}

	/**
	 * The jobs of a run, from the beginning of the first to the end of the last.
	 */
	private static final class Progress {

		private final int jobs;

		private final CountDownLatch open;

		private final AtomicLong start = new AtomicLong();

		private final AtomicLong end = new AtomicLong();

		private final Set<Exception> failures = Collections
			.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

		Progress(int jobs) {
			this.jobs = jobs;
			this.open = new CountDownLatch(jobs);
		}

		double perSecond() {
			return this.jobs * 1e9 / (this.end.get() - this.start.get());
		}

		@Override
		public String toString() {
			return String.format(Locale.ROOT, "%.1f /s, %d failed", perSecond(), this.failures.size());
		}

	}

}
