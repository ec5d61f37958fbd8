package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import io.github.dqlite4j.testing.Sql;

/**
 * Requests that each save a person, and are never repeated. Like a load balancer, they
 * avoid an instance that is down.
 */
final class Visitors implements AutoCloseable {

	private final SmallInstances instances;

	private final List<Integer> running = new CopyOnWriteArrayList<>(
			IntStream.range(0, SmallInstances.COUNT).boxed().toList());

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

	private final AtomicInteger numbers = new AtomicInteger();

	private final AtomicInteger waiting = new AtomicInteger();

	private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

	private final Queue<Visit> visits = new ConcurrentLinkedQueue<>();

	Visitors(SmallInstances instances) throws SQLException {
		this.instances = instances;
		try (Connection connection = instances.connect()) {
			Transaction.SAVE.createTables(connection);
			Sql.execute(connection, "CREATE SEQUENCE person_seq START WITH 1 INCREMENT BY 50");
		}
	}

	/**
	 * Send requests at a steady rate from now on, however many are waiting.
	 */
	void trickle(int perSecond) {
		this.clock.scheduleAtFixedRate(() -> this.threads.execute(this::visit), 0, 1_000_000 / perSecond,
				TimeUnit.MICROSECONDS);
	}

	/**
	 * Start clients that send one request after the other.
	 */
	void burst(int clients, BooleanSupplier goesOn) {
		for (int client = 0; client < clients; client++) {
			this.threads.execute(() -> {
				while (goesOn.getAsBoolean()) {
					visit();
				}
			});
		}
	}

	private void visit() {
		int number = this.numbers.incrementAndGet();
		List<Integer> targets = List.copyOf(this.running);
		int instance = targets.get(number % targets.size());
		String email = Transaction.email(number);
		long start = System.nanoTime();
		this.waiting.incrementAndGet();
		try (HttpConnection connection = new HttpConnection(this.instances.port(instance))) {
			connection.request("POST", "/persons", "{\"email\":\"" + email + "\",\"name\":\"Person\",\"team\":1}");
			this.acknowledged.add(email);
			this.visits.add(new Visit(instance, start, System.nanoTime(), true));
		}
		catch (IOException ex) {
			this.visits.add(new Visit(instance, start, System.nanoTime(), false));
		}
		finally {
			this.waiting.decrementAndGet();
		}
	}

	void avoid(int instance) {
		this.running.remove(Integer.valueOf(instance));
	}

	void use(int instance) {
		this.running.add(instance);
	}

	int sent() {
		return this.numbers.get();
	}

	int waiting() {
		return this.waiting.get();
	}

	/**
	 * Return the requests to running instances that have ended since a time.
	 */
	List<Visit> since(long time) {
		return this.visits.stream()
			.filter((visit) -> visit.end() >= time && this.running.contains(visit.instance()))
			.toList();
	}

	/**
	 * Check that each acknowledged person is stored once.
	 */
	void verify() throws SQLException {
		Set<String> expected = Set.copyOf(this.acknowledged);
		try (Connection connection = this.instances.connect()) {
			List<String> stored = Sql.rows(connection, "SELECT email FROM person");
			Set<String> distinct = Set.copyOf(stored);
			if (distinct.size() < stored.size() || !distinct.containsAll(expected)) {
				throw new IllegalStateException("A person is lost or doubled");
			}
		}
	}

	@Override
	public void close() {
		this.clock.shutdownNow();
		this.threads.shutdownNow();
	}

	/**
	 * A request that has ended.
	 *
	 * @param instance where it went
	 * @param start when it was sent, as {@link System#nanoTime()}
	 * @param end when it was answered
	 * @param succeeded whether its person was saved
	 */
	record Visit(int instance, long start, long end, boolean succeeded) {

	}

}
