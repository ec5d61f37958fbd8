package io.github.dqlite4j.chaos.workload;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.AppendChecker;
import io.github.dqlite4j.chaos.check.Transaction;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;

/**
 * Many clients of several applications append to lists and read them. No transaction is
 * repeated, so that the elements of a failed one must never be visible.
 */
public final class AppendWorkload implements Workload {

	private static final int APPLICATIONS = 8;

	private static final int CLIENTS_PER_APPLICATION = 4;

	private final int applications;

	private final Lists lists = new Lists();

	private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();

	/**
	 * Create the workload with eight applications.
	 */
	public AppendWorkload() {
		this(APPLICATIONS);
	}

	/**
	 * Create the workload.
	 * @param applications the number of applications
	 */
	public AppendWorkload(int applications) {
		this.applications = applications;
	}

	@Override
	public String name() {
		return "list-append";
	}

	@Override
	public int applications() {
		return this.applications;
	}

	@Override
	public int clients() {
		return this.applications * CLIENTS_PER_APPLICATION;
	}

	@Override
	public boolean mayDeadlock() {
		return true;
	}

	@Override
	public void prepare(Client client) {
		ListStatements.create(client);
	}

	@Override
	public void step(Client client, Random random) {
		this.outcomes.add(new ListTransaction(this.lists, client, random).run());
	}

	@Override
	public List<Loop> observers(String node, Setup setup) {
		NodeReaders readers = new NodeReaders(node, name(), this.lists, setup);
		return List.of(readers::readOften, readers::readAfterSilence);
	}

	@Override
	public List<Violation> verify(Client client) {
		List<Operation<Transaction>> history = this.lists.history();
		if (history.stream().noneMatch((operation) -> operation.client().startsWith(NodeReaders.NAME))) {
			throw new IllegalStateException("No node has answered the readers that stay with it");
		}
		Map<Integer, List<Long>> last = client.lookUp(ListStatements::all).require();
		return AppendChecker.check(history, last);
	}

	@Override
	public Stream<Outcome> outcomes() {
		return this.outcomes.stream();
	}

}
