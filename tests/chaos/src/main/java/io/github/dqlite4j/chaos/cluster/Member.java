package io.github.dqlite4j.chaos.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;

/**
 * A member of the cluster. Its address stays the same when its process is replaced.
 */
public final class Member {

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

	private static final int SIGKILL = 137;

	private static final int SIGTERM = 143;

	private static final int NO_STATUS = -1;

	private static final Pattern DAMAGE = Pattern.compile("(is|was) damaged([.,]| at byte)");

	private final int number;

	private final List<NodeCrash> crashes = new ArrayList<>();

	private final Setup setup;

	private volatile NodeProcess process;

	/** Whether the process should be running. */
	private boolean started = true;

	/** Whether a fault has given the process a reason to report damage. */
	private boolean damaged;

	Member(int number, NodeProcess process, Setup setup) {
		this.setup = setup;
		this.number = number;
		this.process = process;
	}

	/**
	 * Return its number, from 0.
	 */
	public int number() {
		return this.number;
	}

	/**
	 * Return the address at which nodes and clients reach it.
	 */
	public String address() {
		return this.process.address();
	}

	/**
	 * Return the process, which may have stopped.
	 */
	public NodeProcess process() {
		return this.process;
	}

	/**
	 * Kill the process with SIGKILL. Any other exit status is a crash.
	 */
	public void kill() {
		this.process.kill();
		ended(SIGKILL);
	}

	/**
	 * Stop the process with SIGTERM, so that the node transfers leadership. Any other
	 * exit status is a crash.
	 */
	public void stop() {
		this.process.stop();
		ended(SIGTERM);
	}

	private void ended(int expectedStatus) {
		// the memory limit and a fault kill with the same signal
		boolean tooLarge = this.setup.megabytes() > 0 && this.process.memoryLimit().isExceeded();
		if (this.started && (tooLarge || this.process.exitStatus() != expectedStatus)) {
			this.crashes.add(new NodeCrash(toString(), this.process.exitStatus(), this.process.log()));
		}
		this.started = false;
	}

	/**
	 * Restart the node with its data.
	 */
	public void start() {
		launch();
		this.process.awaitReady();
	}

	/**
	 * Restart the node without waiting for it, since it may need other nodes to start.
	 */
	public void launch() {
		this.started = true;
		this.damaged = false;
		this.process.relaunch();
	}

	/**
	 * Restart the node with damaged files, without waiting for it.
	 */
	public void launchDamaged() {
		launch();
		expectDamage();
	}

	/**
	 * Allow the running process to report damage.
	 */
	public void expectDamage() {
		this.damaged = true;
	}

	/**
	 * Return the line in which the running node calls its files damaged, unless they
	 * were.
	 */
	public Optional<String> falseAlarm() {
		return this.damaged ? Optional.empty() : this.process.log().lines().filter(DAMAGE.asPredicate()).findFirst();
	}

	/**
	 * Restart the node if it has stopped.
	 */
	public void revive() {
		if (!this.process.isAlive()) {
			start();
		}
	}

	/**
	 * Wait until the engine responds, unless the process has stopped.
	 */
	public void awaitAnswer() {
		Awaiting.until(this + " answers", () -> !this.process.isAlive()
				|| EnginePing.isAnswered(NodeAddress.parse(address()), this.setup.tls(), ANSWER_TIMEOUT));
	}

	/**
	 * Return the crashes since the last call.
	 */
	public List<NodeCrash> takeCrashes() {
		if (!this.process.isAlive()) {
			ended(NO_STATUS);
		}
		List<NodeCrash> taken = List.copyOf(this.crashes);
		this.crashes.clear();
		return taken;
	}

	void replaceBy(NodeProcess process) {
		this.process = process;
		this.started = true;
		this.damaged = false;
	}

	@Override
	public String toString() {
		return "node " + this.number + " (" + address() + ")";
	}

}
