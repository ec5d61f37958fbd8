package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import io.github.dqlite4j.benchmarks.Visitors.Visit;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures how three instances with little CPU time get over a burst of requests and the
 * loss of their leader, with and without a secret.
 */
public final class OverloadCheck {

	static final String USAGE = """
			usage: OverloadCheck [options]
			  --cores A,B       the share of a core for each instance (default: 0.25,0.1)
			  --secrets A,B     with, without (default: both)
			  --events A,B      burst, kill, both (default: all)
			  --pool NUMBER     the connections of each instance (default: 10)
			  --clients NUMBER  the clients of a burst (default: 90)
			""";

	private static final int STEADY_PER_SECOND = 3;

	private static final int WARM_UP_REQUESTS = 3000;

	private static final Duration BURST = Duration.ofSeconds(15);

	/** Service is normal if no request fails or takes longer than this. */
	private static final Duration SLOW = Duration.ofSeconds(2);

	private static final Duration CALM = Duration.ofSeconds(5);

	private final SmallInstances instances;

	private final Visitors visitors;

	private final int clients;

	private OverloadCheck(SmallInstances instances, Visitors visitors, int clients) {
		this.instances = instances;
		this.visitors = visitors;
		this.clients = clients;
	}

	/**
	 * Run the check. Exits with status 2 if the arguments are invalid.
	 * @param args the options, which are described by {@link #USAGE}
	 * @throws IOException if an instance does not start
	 * @throws SQLException if the check of the data fails
	 * @throws EngineException if the leader refuses to tell its term
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, EngineException, InterruptedException {
		Options options = Arguments.parseOrExit(USAGE, List.of(args), Options::of);
		ChildProcess.stopAllAtExit();
		PrintStream out = System.out;
		out.print(Report.line("cores", "secret", "event", "elections", "first save after the kill, s",
				"normal after the event, s", "saved", "failed"));
		out.println("|---:|---|---|---:|---:|---:|---:|---:|");
		for (String secret : options.secrets()) {
			Path directory = Files.createTempDirectory("overload");
			try (SmallInstances instances = new SmallInstances(directory, secret.equals("with"), options.pool())) {
				instances.start();
				run(instances, secret, options, out);
			}
			finally {
				TemporaryDirectory.remove(directory);
			}
		}
	}

	private static void run(SmallInstances instances, String secret, Options options, PrintStream out)
			throws IOException, SQLException, EngineException, InterruptedException {
		try (Visitors visitors = new Visitors(instances)) {
			OverloadCheck check = new OverloadCheck(instances, visitors, options.clients());
			visitors.trickle(STEADY_PER_SECOND);
			for (double cores : options.cores()) {
				for (String event : options.events()) {
					out.printf(Locale.ROOT, "| %s | %s | %s | %s |%n", cores, secret, event,
							check.measure(cores, !event.equals("kill"), !event.equals("burst")));
				}
			}
			visitors.verify();
		}
	}

	private String measure(double cores, boolean bursts, boolean kills)
			throws IOException, EngineException, InterruptedException {
		warmUp();
		int leader = this.instances.leader();
		long term = this.instances.term();
		this.instances.limit(cores);
		awaitCalm(System.nanoTime());
		long start = System.nanoTime();
		Deadline burst = Deadline.within(bursts ? BURST : Duration.ZERO);
		this.visitors.burst(this.clients, () -> !burst.isOver());
		Thread.sleep(burst.remainingMillis() / 3);
		long killed = System.nanoTime();
		if (kills) {
			this.visitors.avoid(leader);
			this.instances.kill(leader);
		}
		Thread.sleep(burst.remainingMillis());
		long end = bursts ? System.nanoTime() : killed;
		long normal = awaitCalm(end);
		List<Visit> visits = this.visitors.since(start);
		long saved = visits.stream().filter(Visit::succeeded).count();
		this.instances.lift();
		String row = String.join(" | ", Long.toString(this.instances.term() - term),
				kills ? seconds(firstSave(visits, killed) - killed) : "", seconds(normal - end), Long.toString(saved),
				Long.toString(visits.size() - saved));
		if (kills) {
			this.instances.restart(leader);
			this.visitors.use(leader);
		}
		return row;
	}

	/**
	 * Load the classes of a new instance, and let its compiler do most of its work.
	 */
	private void warmUp() {
		int enough = this.visitors.sent() + WARM_UP_REQUESTS;
		this.visitors.burst(SmallInstances.COUNT, () -> this.visitors.sent() < enough);
		Awaiting.until("the instances are warm", () -> this.visitors.sent() >= enough);
	}

	/**
	 * Wait until the service has been normal for a while.
	 * @return since when, but no earlier than the given time
	 */
	private long awaitCalm(long since) {
		Awaiting.until("the service is normal", () -> this.visitors.waiting() <= STEADY_PER_SECOND
				&& System.nanoTime() - lastTrouble(since) > CALM.toNanos());
		return lastTrouble(since);
	}

	private long lastTrouble(long since) {
		return this.visitors.since(since)
			.stream()
			.filter((visit) -> !visit.succeeded() || visit.end() - visit.start() > SLOW.toNanos())
			.mapToLong(Visit::end)
			.reduce(since, Math::max);
	}

	/**
	 * Return when each instance had saved a request that was sent after a time.
	 */
	private static long firstSave(List<Visit> visits, long time) {
		return visits.stream()
			.filter((visit) -> visit.succeeded() && visit.start() > time)
			.collect(Collectors.toMap(Visit::instance, Visit::end, Math::min))
			.values()
			.stream()
			.max(Comparator.naturalOrder())
			.orElseThrow();
	}

	private static String seconds(long nanos) {
		return String.format(Locale.ROOT, "%.1f", nanos / 1e9);
	}

	/**
	 * The options that {@link #USAGE} describes.
	 */
	record Options(List<Double> cores, List<String> secrets, List<String> events, int pool, int clients) {

		static Options of(Arguments arguments) {
			return new Options(arguments.numbers("--cores", "0.25,0.1"),
					arguments.choices("--secrets", "with,without", List.of("with", "without")),
					arguments.choices("--events", "burst,kill,both", List.of("burst", "kill", "both")),
					arguments.count("--pool", 10), arguments.count("--clients", 90));
		}

	}

}
