package io.github.dqlite4j.sample.launcher;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.tls.ClusterSecret;

/**
 * The ports and files of the instances, which are numbered from 1.
 *
 * @param directory holds all files
 * @param webPort the first of the three ports for HTTP
 * @param nodePort the first of the three ports for the nodes
 */
record Layout(Path directory, int webPort, int nodePort) {

	static final List<Integer> NUMBERS = List.of(1, 2, 3);

	private static final String HOST = "127.0.0.1";

	private static final String WEB_OPTION = "-Dcluster.web-port";

	private static final String NODE_OPTION = "-Dcluster.node-port";

	private static final int LAST_FIRST_PORT = 65_533;

	static Layout of(Path directory, String webPort, String nodePort) {
		Layout layout = new Layout(directory.toAbsolutePath(), port(WEB_OPTION, webPort), port(NODE_OPTION, nodePort));
		if (Math.abs(layout.webPort - layout.nodePort) < NUMBERS.size()) {
			throw new IllegalStateException("%s=%s and %s=%s overlap: each is the first of three ports."
				.formatted(WEB_OPTION, webPort, NODE_OPTION, nodePort));
		}
		return layout;
	}

	private static int port(String option, String text) {
		if (!text.matches("[1-9]\\d{0,4}") || Integer.parseInt(text) > LAST_FIRST_PORT) {
			throw new IllegalStateException(
					"%s must be from 1 to %s, but is '%s'.".formatted(option, LAST_FIRST_PORT, text));
		}
		return Integer.parseInt(text);
	}

	String url(int number) {
		return "http://" + HOST + ":" + (this.webPort + number - 1);
	}

	String node(int number) {
		return HOST + ":" + (this.nodePort + number - 1);
	}

	Path log(int number) {
		return this.directory.resolve("instance-" + number + ".log");
	}

	Path secret() {
		return this.directory.resolve("secret");
	}

	private Path archive() {
		return this.directory.resolve("archive");
	}

	List<String> arguments(int number) throws IOException {
		String node = "--spring.datasource.dqlite.node.";
		List<String> arguments = new ArrayList<>(List.of("--spring.profiles.active=cluster", "--server.address=" + HOST,
				"--server.port=" + (this.webPort + number - 1), "--sample.instances=" + ofAll(this::url),
				node + "address=" + node(number), node + "join=" + ofAll(this::node),
				node + "data-dir=" + this.directory.resolve("instance-" + number),
				node + "archive=" + archive().toUri()));
		try (Stream<Path> archived = Files.list(archive())) {
			// a node warns if it is asked to restore from an empty archive
			if (archived.findAny().isPresent()) {
				arguments.add(node + "restore=latest");
			}
		}
		return arguments;
	}

	private static String ofAll(Function<Integer, String> value) {
		return NUMBERS.stream().map(value).collect(Collectors.joining(","));
	}

	void checkPorts(int number) {
		checkPort(this.webPort + number - 1, WEB_OPTION);
		checkPort(this.nodePort + number - 1, NODE_OPTION);
	}

	private static void checkPort(int port, String option) {
		try {
			new ServerSocket(port, 1, InetAddress.getByName(HOST)).close();
		}
		catch (IOException ex) {
			throw new IllegalStateException("Port " + port + " is not free (" + ex.getMessage()
					+ "). End the program that uses it, or name the first of three other ports with " + option
					+ "=PORT.", ex);
		}
	}

	/**
	 * Create the archive's directory and the secret, unless an earlier start has.
	 */
	void createFiles() throws IOException {
		Files.createDirectories(archive());
		if (Files.notExists(secret())) {
			Files.createFile(secret(),
					PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
			Files.writeString(secret(), ClusterSecret.generate().text());
		}
	}

}
