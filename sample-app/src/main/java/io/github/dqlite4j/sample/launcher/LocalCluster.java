package io.github.dqlite4j.sample.launcher;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The program behind {@code mvn spring-boot:run -Pcluster}. It starts three instances,
 * kills and restarts them on request, and takes them along when it ends.
 */
public final class LocalCluster {

	private static final String HELP = """
			  k, Enter   kills the leader, as kill -9 does
			  s, Enter   starts the killed instances again
			  Ctrl-C     ends all instances
			""".stripTrailing();

	private static final long POLL_MILLIS = 250;

	private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();

	private final Set<Instance> starting = new HashSet<>();

	private final Set<Instance> ended = new HashSet<>();

	private final Layout layout;

	private final List<Instance> instances;

	private volatile boolean stopping;

	private LocalCluster(Layout layout) {
		this.layout = layout;
		this.instances = Layout.NUMBERS.stream().map((number) -> new Instance(layout, number)).toList();
	}

	/**
	 * Run the cluster until this process is ended.
	 * @param args the directory, the first web port and the first port of a node
	 * @throws InterruptedException if interrupted
	 */
	public static void main(String[] args) throws InterruptedException {
		try {
			if (!System.getProperty("os.name").equals("Linux")) {
				throw new IllegalStateException(
						"A cluster needs Linux. Here, mvn spring-boot:run starts a single instance.");
			}
			LocalCluster cluster = new LocalCluster(Layout.of(Path.of(args[0]), args[1], args[2]));
			cluster.start();
			cluster.serve();
		}
		catch (IOException | IllegalStateException ex) {
			// the frame sets it apart from the long summary that Maven prints next
			say("%n%1$s%nTHE CLUSTER CAN'T START%n%n%2$s%n%1$s%n", "*".repeat(72),
					(ex instanceof IOException) ? ex : String.valueOf(ex.getMessage()));
			System.exit(1);
		}
	}

	private void start() throws IOException, InterruptedException {
		Layout.NUMBERS.forEach(this.layout::checkPorts);
		this.layout.createFiles();
		Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
		say("%nStarting three instances. Their data, secret, archive and logs are in %s", this.layout.directory());
		say("On a small machine, this takes about a minute.");
		for (Instance instance : this.instances) {
			instance.start();
			this.starting.add(instance);
		}
		while (!this.starting.isEmpty()) {
			Thread.sleep(POLL_MILLIS);
			reportChanges();
			if (!this.ended.isEmpty()) {
				throw new IllegalStateException("An instance has ended.");
			}
		}
		say("%nThe cluster is ready. Open %s/%n%n%s%n", this.layout.url(1), HELP);
	}

	private void serve() throws IOException, InterruptedException {
		// the end of the input does not end the cluster, so that it runs without a
		// terminal
		Thread reader = new Thread(
				() -> new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
					.forEach(this.commands::add),
				"input");
		reader.setDaemon(true);
		reader.start();
		while (!this.stopping) {
			String command = this.commands.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
			reportChanges();
			if (command != null) {
				switch (command.strip().toLowerCase(Locale.ROOT)) {
					case "k" -> killLeader();
					case "s" -> restart();
					default -> say(HELP);
				}
			}
		}
	}

	private void reportChanges() throws IOException {
		for (Instance instance : this.instances) {
			if (instance.isAlive()) {
				if (this.starting.contains(instance) && instance.isReady()) {
					this.starting.remove(instance);
					say("%s is ready: %s", instance, instance.whereabouts());
				}
			}
			else if (!this.stopping && this.ended.add(instance)) {
				if (this.starting.remove(instance)) {
					say("%s did not start. %s", instance, instance.failure());
				}
				else {
					say("%s has ended. Type s and Enter to start it again.", instance);
				}
			}
		}
	}

	private void killLeader() {
		Optional<Instance> leader = this.instances.stream().filter(Instance::isLeader).findFirst();
		leader.ifPresentOrElse((instance) -> {
			this.starting.remove(instance);
			instance.kill();
			say("%s was the leader, and is killed.", instance);
		}, () -> say(this.starting.isEmpty() ? "No leader responds. A leader needs two running instances."
				: "An instance is still starting. Try again when it is ready."));
	}

	private void restart() {
		if (this.ended.isEmpty()) {
			say("All instances are running or starting.");
		}
		for (Instance instance : this.instances.stream().filter(this.ended::contains).toList()) {
			try {
				instance.start();
				this.ended.remove(instance);
				this.starting.add(instance);
				say("%s is starting.", instance);
			}
			catch (IOException | IllegalStateException ex) {
				say("%s can't start. %s", instance, String.valueOf(ex.getMessage()));
			}
		}
	}

	private void stop() {
		this.stopping = true;
		say("%nStopping the instances.");
		this.instances.forEach(Instance::terminate);
		this.instances.forEach(Instance::awaitEnd);
		say("All instances have ended. Their data stays in %s", this.layout.directory());
	}

	@SuppressWarnings("checkstyle:noConsole")
	private static void say(String format, Object... arguments) {
		System.out.println(format.formatted(arguments));
	}

}
