package io.github.dqlite4j.sample.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.sample.SampleApplication;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * An instance of the sample in a process of its own.
 */
final class Instance {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final HttpClient http = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

	private final Layout layout;

	private final int number;

	private volatile @Nullable Process process;

	/** Where the output of the last start begins in the log. */
	private long logOffset;

	Instance(Layout layout, int number) {
		this.layout = layout;
		this.number = number;
	}

	void start() throws IOException {
		this.layout.checkPorts(this.number);
		List<String> command = new ArrayList<>(List.of(
				Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m", "-XX:+UseSerialGC",
				"-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", Main.class.getName()));
		command.addAll(this.layout.arguments(this.number));
		ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(Redirect.appendTo(log().toFile()));
		builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
		// other users of the machine can read a command line, but not the environment
		builder.environment().put("DQLITE_SECRET", Files.readString(this.layout.secret()).strip());
		this.logOffset = log().toFile().length();
		this.process = builder.start();
	}

	boolean isAlive() {
		Process current = this.process;
		return current != null && current.isAlive();
	}

	boolean isReady() {
		return actuator("health/readiness", "status").equals("UP");
	}

	boolean isLeader() {
		return isAlive() && actuator("dqlite", "leader").equals(this.layout.node(this.number));
	}

	/**
	 * Return a field of an endpoint, or an empty text if there is no answer.
	 */
	private String actuator(String endpoint, String field) {
		URI uri = URI.create(this.layout.url(this.number) + "/actuator/" + endpoint);
		return http.sendAsync(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), BodyHandlers.ofString())
			.thenApply((response) -> JsonMapper.shared().readTree(response.body()).path(field).asString(""))
			.exceptionally((ex) -> "")
			.join();
	}

	String whereabouts() {
		return this.layout.url(this.number) + "/, node " + this.layout.node(this.number) + ", process "
				+ process().pid();
	}

	/**
	 * Name the log, and quote Spring Boot's report of a failed start if there is one.
	 */
	String failure() throws IOException {
		try (InputStream in = Files.newInputStream(log())) {
			in.skipNBytes(this.logOffset);
			String output = new String(in.readAllBytes(), StandardCharsets.UTF_8);
			int report = output.lastIndexOf("Description:");
			return "Its log is " + log() + ((report < 0) ? "" : "\n\n" + output.substring(report).strip());
		}
	}

	void kill() {
		process().destroyForcibly().onExit().join();
	}

	void terminate() {
		if (isAlive()) {
			process().destroy();
		}
	}

	/**
	 * Wait for the end of the process, and kill it if that takes too long, as it does
	 * without a leader.
	 */
	void awaitEnd() {
		if (isAlive()) {
			process().onExit().completeOnTimeout(process(), TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
			kill();
		}
	}

	private Path log() {
		return this.layout.log(this.number);
	}

	private Process process() {
		return Objects.requireNonNull(this.process);
	}

	@Override
	public String toString() {
		return "Instance " + this.number;
	}

	/**
	 * Runs the sample until its input ends, so that it does not outlive a killed
	 * launcher.
	 */
	static final class Main {

		private Main() {
		}

		public static void main(String[] args) throws IOException {
			SampleApplication.main(args);
			System.in.transferTo(OutputStream.nullOutputStream());
			System.exit(0);
		}

	}

}
