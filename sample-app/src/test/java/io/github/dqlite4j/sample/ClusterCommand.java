package io.github.dqlite4j.sample;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.sample.launcher.LocalCluster;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A run of {@code mvn spring-boot:run -Pcluster}, with its terminal.
 */
final class ClusterCommand implements AutoCloseable {

	private final Path output;

	private final Process maven;

	ClusterCommand(Path project, int webPort, int nodePort) throws IOException {
		this(project, "mvn", "spring-boot:run", "-Pcluster", "--quiet", "-Dcluster.web-port=" + webPort,
				"-Dcluster.node-port=" + nodePort,
				// leaves out what only the tests and checks of the build need
				"-pl", ":sample-app", "-am", "-Dmaven.test.skip", "-Dnullaway.skip", "-Dspring-javaformat.skip",
				"-Denforcer.skip");
	}

	private ClusterCommand(Path directory, String... command) throws IOException {
		this.output = Files.createTempFile(directory, "output", ".log");
		this.maven = new ProcessBuilder(command).directory(directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.output.toFile())
			.start();
	}

	/**
	 * Run only the launcher, from the classes of this build.
	 */
	static ClusterCommand withoutMaven(Path directory, int webPort, int nodePort) throws IOException {
		String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !entry.endsWith("test-classes"))
			.collect(Collectors.joining(File.pathSeparator));
		return new ClusterCommand(directory, Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
				classPath, LocalCluster.class.getName(), "cluster-data", Integer.toString(webPort),
				Integer.toString(nodePort));
	}

	/**
	 * Copy what a clone would have, with the changes that are not committed.
	 */
	static void copyProject(Path target) throws IOException {
		Process git = new ProcessBuilder("git", "-C", "..", "ls-files", "-z", "--cached", "--others",
				"--exclude-standard")
			.start();
		for (String file : new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\0")) {
			if (Files.isRegularFile(Path.of("..", file))) {
				Files.createDirectories(target.resolve(file).getParent());
				Files.copy(Path.of("..", file), target.resolve(file));
			}
		}
	}

	static int firstOfThreePorts() throws IOException {
		while (true) {
			int first = FreePort.next();
			if (FreePort.next() == first + 1 && FreePort.next() == first + 2) {
				return first;
			}
		}
	}

	String output() throws IOException {
		return Files.readString(this.output);
	}

	void awaitOutput(String text) throws IOException {
		Awaiting.until(text, Awaiting.DEADLINE.multipliedBy(3), () -> !this.maven.isAlive() || output().contains(text));
		assertThat(output()).contains(text);
	}

	/**
	 * Start the killed instances again, and give them as much time as at the first start.
	 */
	void restart(int instances) throws IOException {
		long ready = timesReady() + instances;
		type("s");
		Awaiting.until("the instances are ready again", Awaiting.DEADLINE.multipliedBy(3),
				() -> output().contains("did not start") || timesReady() == ready);
		assertThat(output()).doesNotContain("did not start");
	}

	private long timesReady() throws IOException {
		return output().lines().filter((line) -> line.contains(" is ready: ")).count();
	}

	void type(String line) throws IOException {
		this.maven.outputWriter().append(line).append('\n').flush();
	}

	/**
	 * Return the process that the output names last for an instance.
	 */
	ProcessHandle processOf(String instance) throws IOException {
		return Pattern.compile(instance + " is ready: .* process (\\d+)")
			.matcher(output())
			.results()
			.reduce((earlier, later) -> later)
			.flatMap((match) -> ProcessHandle.of(Long.parseLong(match.group(1))))
			.orElseThrow();
	}

	List<ProcessHandle> processes() {
		return Stream.concat(Stream.of(this.maven.toHandle()), this.maven.descendants()).toList();
	}

	/**
	 * Send SIGINT to all processes, as a terminal does, and wait for Maven's end.
	 */
	void pressControlC() throws IOException {
		List<String> kill = new ArrayList<>(List.of("sh", "-c", "kill -INT \"$@\"", "sh"));
		processes().forEach((process) -> kill.add(Long.toString(process.pid())));
		new ProcessBuilder(kill).start();
		Awaiting.until("Maven has ended", () -> !this.maven.isAlive());
	}

	@Override
	public void close() {
		processes().forEach(ProcessHandle::destroyForcibly);
	}

}
