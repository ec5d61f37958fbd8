package io.github.dqlite4j.sample.cluster;

import io.github.dqlite4j.testing.LeashedMain;
import io.github.dqlite4j.sample.SampleApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An instance of the sample application in a separate process, with its node and its web
 * server.
 */
final class SampleInstance implements AutoCloseable {

	/**
	 * The time limit for all operations, which allows for a busy machine.
	 */
	static final Duration DEADLINE = Awaiting.DEADLINE;

	/** The exit status of a JVM after SIGTERM. */
	private static final int TERMINATED = 143;

	private final Path log;

	private final List<String> options;

	private final List<String> wrapper;

	private final List<String> arguments;

	private final NodeAddresses addresses;

	private @Nullable JavaProcess process;

	/**
	 * Create an instance.
	 * @param log the file for its output
	 * @param options the JVM options for the class archive
	 * @param wrapper the command prefix that starts it; may be empty
	 * @param addresses the addresses of the web server and the node
	 * @param arguments additional command-line arguments
	 */
	SampleInstance(Path log, List<String> options, List<String> wrapper, NodeAddresses addresses,
			List<String> arguments) {
		this.log = log;
		this.options = options;
		this.wrapper = wrapper;
		this.addresses = addresses;
		this.arguments = arguments;
	}

	int port() {
		return this.addresses.httpPort();
	}

	String nodeAddress() {
		return this.addresses.node();
	}

	/**
	 * Return the address of the node for this process, where it may have another name.
	 */
	NodeAddress bindAddress() {
		return this.addresses.bind();
	}

	/**
	 * Start the process and wait until the instance is ready.
	 */
	void start() {
		launch();
		awaitReady();
	}

	/**
	 * Start the process.
	 */
	void launch() {
		List<String> program = new ArrayList<>(List.of("-Xmx160m"));
		program.addAll(this.options);
		program.addAll(List.of(LeashedMain.class.getName(), SampleApplication.class.getName(),
				"--server.port=" + port(), "--spring.datasource.dqlite.node.address=" + nodeAddress(),
				"--spring.datasource.dqlite.node.bind=" + bindAddress()));
		program.addAll(this.arguments);
		try {
			this.process = JavaProcess.start(this.log, this.wrapper, program);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	void awaitReady() {
		Awaiting.until(this + " is ready", () -> {
			assertThat(process().isAlive()).as(this::log).isTrue();
			return isReady(DEADLINE);
		});
	}

	/**
	 * Check whether the instance is ready.
	 * @param timeout the time limit for the response
	 */
	boolean isReady(Duration timeout) {
		try {
			return readiness(timeout).status() == HttpAnswer.OK;
		}
		catch (IOException ex) {
			return false;
		}
	}

	HttpAnswer readiness(Duration timeout) throws IOException {
		return HttpAnswer.to(port(), "GET", "/actuator/health/readiness", "", timeout);
	}

	/**
	 * Stop the process with SIGTERM, as systemd and Kubernetes do, and wait for its end.
	 */
	void terminate() {
		process().terminate();
		process().awaitEnd();
		assertThat(process().exitStatus()).as(this::log).isEqualTo(TERMINATED);
	}

	/**
	 * Kill the process with SIGKILL.
	 */
	void kill() {
		process().kill();
	}

	/**
	 * Pause the process by SIGSTOP.
	 */
	void pause() {
		process().pause();
	}

	/**
	 * Let a paused process continue.
	 */
	void resume() {
		process().resume();
	}

	private JavaProcess process() {
		JavaProcess current = this.process;
		assertThat(current).as("%s was started", this).isNotNull();
		return current;
	}

	/**
	 * Return all output since the first start.
	 */
	String log() {
		return "Log of " + this + ":\n" + process().output();
	}

	@Override
	public void close() {
		if (this.process != null) {
			this.process.close();
		}
	}

	@Override
	public String toString() {
		return "the instance at port " + port() + " with the node " + nodeAddress();
	}

}
