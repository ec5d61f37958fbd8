package io.github.dqlite4j.node.internal.supervisor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Starts the process of a node, and its replacements after a failure.
 */
final class ChildLauncher implements AutoCloseable {

	/**
	 * How long the JVM and the engine may take to start, in addition to the time to join
	 * a cluster.
	 */
	private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

	/**
	 * How long to wait for the remaining node process of a killed application.
	 */
	private static final Duration PREDECESSOR_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration PAUSE = Duration.ofMillis(250);

	private final Path java;

	private final ChildClassPath classPath;

	private final ChildSettings settings;

	ChildLauncher(Path java, ChildClassPath classPath, ChildSettings settings) {
		this.java = java;
		this.classPath = classPath;
		this.settings = settings;
	}

	/**
	 * Start the node for the first time. If the application was killed before, its node
	 * may still be running for a moment. This method waits for it to stop.
	 * @return the running node
	 * @throws NodeStartException if it can't be started
	 * @throws NodeStartException if it can't be started
	 * @throws InterruptedException if this thread is interrupted
	 */
	SupervisedNode launchFirst() throws NodeStartException, InterruptedException {
		long end = System.nanoTime() + PREDECESSOR_TIMEOUT.toNanos();
		while (true) {
			try {
				ChildProcess child = start(this.settings);
				return new SupervisedNode(this, child, answer(child));
			}
			catch (NodeStartException ex) {
				if (ex.reason() != Reason.DATA_DIRECTORY_IN_USE || System.nanoTime() > end) {
					throw ex;
				}
				Thread.sleep(PAUSE.toMillis());
			}
		}
	}

	/**
	 * Restart the node.
	 * @param address its address
	 * @return the process of the running node
	 * @throws NodeStartException if it can't be started
	 * @throws NodeStartException if it can't be started
	 * @throws InterruptedException if this thread is interrupted
	 */
	ChildProcess launch(String address) throws NodeStartException, InterruptedException {
		ChildProcess child = start(this.settings.at(address));
		answer(child);
		return child;
	}

	private ChildProcess start(ChildSettings settings) throws NodeStartException {
		try {
			return ChildProcess.launch(this.java, this.classPath, settings);
		}
		catch (IOException ex) {
			throw failure("can't be started with " + this.java + ": " + ex.getMessage() + ".", ex);
		}
	}

	private Message answer(ChildProcess child) throws NodeStartException, InterruptedException {
		boolean ready = false;
		try {
			Duration joinTimeout = SettingText.time(this.settings.node().get(NodeKey.JOIN_TIMEOUT));
			Optional<Message> answer = child.awaitAnswer(joinTimeout.plus(START_TIMEOUT));
			if (answer.isEmpty()) {
				child.kill();
				child.awaitEnd();
				throw failure("ended " + child.end(), null);
			}
			Message message = answer.get();
			if (message.kind() == Message.Kind.FAILED) {
				throw new NodeStartException(Reason.valueOf(message.field(0)), message.field(1), message.field(2),
						new ChildException(child.pid(), message.field(3)));
			}
			ready = true;
			return message;
		}
		finally {
			if (!ready) {
				child.kill();
			}
		}
	}

	private NodeStartException failure(String what, @Nullable Throwable cause) {
		return new NodeStartException(Reason.ENGINE_FAILED,
				"The process of the dqlite node in " + this.settings.node().dataDirectory() + " " + what,
				"If its output does not show the cause, try running the node in the application's process.", cause);
	}

	/**
	 * Return the TLS context of the node.
	 * @return the context, or {@code null} for plain text
	 */
	@Nullable RenewableSslContext tls() {
		return this.settings.tls();
	}

	@Override
	public void close() throws IOException {
		this.settings.archive().close();
		this.classPath.close();
	}

}
