package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A cluster whose nodes each have their own process.
 */
public class ClusterProcesses extends TestCluster<NodeProcess> {

	/**
	 * Create a cluster without nodes.
	 */
	public ClusterProcesses() {
		super(NodeProcess::address);
	}

	/**
	 * Start nodes one after the other, and wait for each.
	 * @param count how many to add
	 * @param directory gets a data directory for each
	 * @param arguments additional arguments for each
	 */
	public void start(int count, Path directory, String... arguments) throws IOException {
		for (int i = 0; i < count; i++) {
			launch(NodeProcess.Program.NODE, directory.resolve("node" + size()), arguments).awaitReady();
		}
	}

	/**
	 * Start a node on a free port without waiting for it. It joins the nodes that are
	 * {@link NodeProcess#awaitReady() ready}, or founds the cluster if there are none.
	 * @param program the program that runs the node
	 * @param data its data directory
	 * @param arguments additional arguments for the node
	 */
	public NodeProcess launch(NodeProcess.Program program, Path data, String... arguments) throws IOException {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.addAll(List.of("--address", FreePort.address()));
		if (!addresses().isEmpty()) {
			all.addAll(List.of("--join", addressList()));
		}
		return keep(NodeProcess.launch(program, data, all));
	}

	/**
	 * Start three nodes at once, each with the addresses of all, and wait for them.
	 * @param program the program that runs a node
	 * @param directory gets a data directory for each
	 * @param arguments additional arguments for each
	 */
	public void startThreeTogether(NodeProcess.Program program, Path directory, String... arguments)
			throws IOException {
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		for (String address : addresses) {
			List<String> all = new ArrayList<>(List.of("--address", address, "--join", String.join(",", addresses)));
			all.addAll(List.of(arguments));
			add(NodeProcess.launch(program, directory.resolve("node" + size()), all));
		}
		forEach(NodeProcess::awaitReady);
	}

	/**
	 * Resume the paused nodes, restart those that have ended, and wait until all vote.
	 */
	public void heal() {
		stream().filter(NodeProcess::isAlive).forEach(NodeProcess::resume);
		List<NodeProcess> ended = stream().filter((node) -> !node.isAlive()).toList();
		ended.forEach(NodeProcess::relaunch);
		ended.forEach(NodeProcess::awaitReady);
		awaitVoters();
	}

	/**
	 * Return a copy of the list.
	 */
	public List<NodeProcess> nodes() {
		return List.copyOf(this);
	}

	/**
	 * Return the logs of all nodes.
	 */
	public String logs() {
		return stream().map(NodeProcess::log).collect(Collectors.joining("\n"));
	}

}
