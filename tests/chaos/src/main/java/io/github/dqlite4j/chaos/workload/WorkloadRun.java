package io.github.dqlite4j.chaos.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Outage;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Awaiting;

/**
 * Runs a workload with one thread for each client and a connection pool for each
 * application.
 */
public final class WorkloadRun implements AutoCloseable {

	private static final int PAUSE_MILLIS = 20;

	private static final Duration END = Duration.ofMinutes(4);

	private static final int BURST_PER_CLIENT = 6;

	private final Workload workload;

	private final Incidents incidents;

	private final Setup setup;

	private final List<Pool> pools;

	private final List<Client> clients = new ArrayList<>();

	private final List<Thread> threads = new ArrayList<>();

	private final List<Thread> observers = new ArrayList<>();

	/** Each permit lets a client skip a pause. */
	private final Semaphore burst = new Semaphore(0);

	/** The clients that are in an operation, with its start. */
	private final Map<Client, Long> busySince = new ConcurrentHashMap<>();

	private volatile boolean stopped;

	/**
	 * Create the tables and start the clients.
	 * @param workload the workload
	 * @param nodes the addresses of the nodes
	 * @param random the source of all random decisions
	 * @param incidents records violations
	 * @param setup the configuration of clients
	 */
	public WorkloadRun(Workload workload, List<String> nodes, Random random, Incidents incidents, Setup setup) {
		this.setup = setup;
		this.workload = workload;
		this.incidents = incidents;
		this.pools = IntStream.range(0, workload.applications()).mapToObj((number) -> pool(nodes, number)).toList();
		workload.prepare(client("preparing"));
		for (int i = 0; i < workload.clients(); i++) {
			Client client = client(Integer.toString(i));
			this.clients.add(client);
			this.threads.add(start("client " + client, (own) -> run(client, own), random));
		}
		for (String node : nodes) {
			workload.observers(node, setup)
				.forEach((observer) -> this.observers.add(start("reader at " + node, observer, random)));
		}
	}

	/**
	 * Applications with different names do not share a write queue, so they compete for
	 * the write lock like separate processes.
	 */
	private Pool pool(List<String> nodes, int application) {
		List<String> order = new ArrayList<>(nodes);
		Collections.rotate(order, application);
		HikariDataSource pool = new HikariDataSource();
		Setup own = setupOf(application);
		pool.setJdbcUrl(own.url(order, this.workload.name()) + this.workload.urlOptions());
		pool.setPassword(this.setup.password());
		pool.addDataSourceProperty("applicationName", "application " + application);
		int threads = this.workload.clients() / this.workload.applications();
		pool.setMaximumPoolSize(this.setup.smallPools() ? threads - 1 : threads);
		pool.setInitializationFailTimeout(-1);
		if (!this.workload.retries()) {
			ConnectionOptions usual = DqliteUrl.parse(pool.getJdbcUrl());
			pool.addDataSourceProperty("busyTimeout", this.setup.deadline(usual.busyTimeout()).toSeconds() + "s");
			pool.addDataSourceProperty("leaderTimeout", this.setup.deadline(usual.leaderTimeout()).toSeconds() + "s");
			pool.setConnectionTimeout(pool.getConnectionTimeout() * this.setup.patience());
		}
		return new Pool(pool);
	}

	/**
	 * The last of three or more applications always sets {@code rowLocks=false}, so that
	 * both kinds meet.
	 */
	private Setup setupOf(int application) {
		boolean keepsWholeLock = application >= 2 && application == this.workload.applications() - 1;
		return keepsWholeLock ? this.setup.withRowLocks(false) : this.setup;
	}

	private Client client(String name) {
		int application = this.clients.size() % this.pools.size();
		return new Client(this.workload.name() + " " + name, this.pools.get(application), this.incidents,
				setupOf(application), this.workload.mayDeadlock());
	}

	private Thread start(String name, Workload.Loop loop, Random random) {
		Random own = new Random(random.nextLong());
		Thread thread = new Thread(() -> {
			try {
				loop.run(own);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			catch (RuntimeException | Error ex) {
				this.incidents.violation(Anomaly.UNEXPECTED_EXCEPTION, name, ex);
			}
		}, name);
		thread.setDaemon(true);
		thread.start();
		return thread;
	}

	private void run(Client client, Random random) throws InterruptedException {
		while (!this.stopped) {
			this.busySince.put(client, System.nanoTime());
			try {
				this.workload.step(client, random);
			}
			finally {
				this.busySince.remove(client);
			}
			this.burst.tryAcquire(random.nextLong(this.setup.pauseMillis()) * this.workload.pauseFactor(),
					TimeUnit.MILLISECONDS);
		}
	}

	/**
	 * Let the clients run a few operations without pauses, so that a fault meets commits
	 * and open transactions even at a slow pace.
	 */
	public void startBurst() {
		this.burst.drainPermits();
		this.burst.release(BURST_PER_CLIENT * this.clients.size());
	}

	/**
	 * Return whether the clients have begun two operations of the burst each, on average.
	 */
	public boolean isBurstUnderWay() {
		return this.burst.availablePermits() <= (BURST_PER_CLIENT - 2) * this.clients.size();
	}

	/**
	 * Wait for the end of the operations that are running now.
	 */
	public void awaitOperations() {
		long now = System.nanoTime();
		Awaiting.until("the operations of " + name() + " end",
				() -> this.busySince.values().stream().allMatch((start) -> start - now > 0));
	}

	/**
	 * Check the errors since the last call.
	 * @param outage what has failed in that time
	 */
	public void checkErrors(Outage outage) {
		this.workload.checkErrors(outage, this.incidents);
	}

	/**
	 * Wait until every application has had a successful transaction since this call.
	 * @throws InterruptedException if this thread is interrupted
	 */
	public void awaitService() throws InterruptedException {
		long[] before = IntStream.range(0, this.pools.size()).mapToLong(this::successes).toArray();
		long end = System.nanoTime() + this.setup.deadline(Client.PATIENCE).toNanos();
		for (int i = 0; i < before.length; i++) {
			while (successes(i) == before[i]) {
				if (System.nanoTime() > end) {
					hang(i, "had no service for " + this.setup.deadline(Client.PATIENCE).toSeconds()
							+ " s although all nodes are running");
					break;
				}
				TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
			}
		}
	}

	/**
	 * A single client among many may lose the race for the write lock for a long time.
	 */
	private long successes(int application) {
		long successes = 0;
		for (int i = application; i < this.clients.size(); i += this.pools.size()) {
			successes += this.clients.get(i).successes();
		}
		return successes;
	}

	private void hang(int client, String description) {
		String stack = List.of(this.threads.get(client).getStackTrace())
			.stream()
			.map(StackTraceElement::toString)
			.collect(Collectors.joining("\n\tat ", "\n\tat ", ""));
		this.incidents.violation(Anomaly.HANG, this.clients.get(client) + " " + description + stack);
	}

	/**
	 * Let the clients end after their current operations.
	 */
	public void stop() {
		this.stopped = true;
		this.observers.forEach(Thread::interrupt);
	}

	/**
	 * Stop the clients and check the data.
	 * @throws InterruptedException if this thread is interrupted
	 */
	public void verify() throws InterruptedException {
		stop();
		long end = System.nanoTime() + this.setup.deadline(END).toNanos();
		for (int i = 0; i < this.threads.size(); i++) {
			this.threads.get(i).join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
			if (this.threads.get(i).isAlive()) {
				hang(i, "does not stop");
			}
		}
		for (Violation violation : this.workload.verify(client("verifying"))) {
			this.incidents
				.violation(new Violation(violation.anomaly(), this.workload.name() + ": " + violation.description()));
		}
	}

	/**
	 * Return what the driver of each application has counted.
	 */
	public Stream<FailoverCounts> failovers() {
		return this.pools.stream().map(Pool::failovers);
	}

	/**
	 * Return the number of commits by the number of other writers that stayed open.
	 */
	public Map<Integer, Long> overlaps() {
		return this.workload.overlaps();
	}

	/**
	 * Return the name of the workload.
	 */
	public String name() {
		return this.workload.name();
	}

	/**
	 * Return the number of operations by outcome.
	 */
	public Map<Outcome, Long> outcomes() {
		return this.workload.outcomes().collect(Collectors.groupingBy((outcome) -> outcome, Collectors.counting()));
	}

	@Override
	public void close() {
		this.stopped = true;
		this.threads.forEach(Thread::interrupt);
		this.observers.forEach(Thread::interrupt);
		this.pools.forEach(Pool::close);
	}

}
