package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Relay;

/**
 * The program {@code relay.c}, which stands for a network with a delay or for a port
 * forward.
 */
final class RelayProcess implements AutoCloseable {

	private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

	private static final int PINGS = 200;

	private final ChildProcess process;

	private final List<String> addresses = new ArrayList<>();

	/**
	 * Start a relay.
	 * @param directory where the program is, or is to be compiled
	 * @param roundTrip the delay of both directions together; zero for a port forward
	 * @param targets the addresses to forward to, on the loopback interface
	 * @throws IOException if the program can't be compiled or does not start
	 */
	RelayProcess(Path directory, Duration roundTrip, List<String> targets) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(program(directory).toString(), Long.toString(roundTrip.toNanos() / 2_000)));
		for (String target : targets) {
			String address = FreePort.address();
			this.addresses.add(address);
			command.addAll(List.of(port(address), port(target)));
		}
		this.process = new ChildProcess(command);
		this.process.await("ready", START_TIMEOUT);
	}

	static String port(String address) {
		return address.substring(address.lastIndexOf(':') + 1);
	}

	private static Path program(Path directory) throws IOException {
		Path program = directory.resolve("relay");
		if (!Files.exists(program)) {
			Path source = directory.resolve("relay.c");
			try (InputStream text = Objects.requireNonNull(RelayProcess.class.getResourceAsStream("relay.c"))) {
				Files.copy(text, source);
			}
			Process compiler = new ProcessBuilder("cc", "-O2", "-o", program.toString(), source.toString())
				.redirectError(ProcessBuilder.Redirect.INHERIT)
				.start();
			if (compiler.onExit().join().exitValue() != 0) {
				throw new IOException("cc can't compile " + source + ". Install a C compiler: apt-get install gcc");
			}
		}
		return program;
	}

	/**
	 * Measure how long a byte takes through a relay and back.
	 * @param directory where the program is, or is to be compiled
	 * @param roundTrip the delay of both directions together
	 * @throws IOException if the relay failed
	 */
	static Latencies ping(Path directory, Duration roundTrip) throws IOException {
		try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
				RelayProcess relay = new RelayProcess(directory, roundTrip,
						List.of("127.0.0.1:" + listener.getLocalPort()));
				Socket client = new Socket()) {
			client.connect(Relay.socketAddress(relay.addresses.get(0)));
			try (Socket server = listener.accept()) {
				long[] nanos = new long[PINGS];
				for (int i = 0; i < PINGS; i++) {
					long start = System.nanoTime();
					client.getOutputStream().write(1);
					server.getOutputStream().write(server.getInputStream().read());
					client.getInputStream().read();
					nanos[i] = System.nanoTime() - start;
				}
				return new Latencies(nanos);
			}
		}
	}

	/**
	 * Return the addresses that lead to the targets, in their order.
	 */
	List<String> addresses() {
		return this.addresses;
	}

	@Override
	public void close() {
		this.process.close();
	}

}
