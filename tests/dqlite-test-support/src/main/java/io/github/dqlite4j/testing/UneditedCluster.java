package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static io.github.dqlite4j.testing.ProductClasses.call;
import static io.github.dqlite4j.testing.ProductClasses.named;

/**
 * A cluster of dqlite's own engine, without our edits and without our node. Each member
 * is a process of the program that {@code build-server.sh} in {@code dqlite-native}
 * builds. Only the job {@code unedited-engine} of CI has that program, so a class that
 * uses it is named {@code …Check}, which {@code mvn verify} leaves out.
 */
public final class UneditedCluster extends TestCluster<UneditedCluster.Node> {

	private static final String PROPERTY = "dqlite.test.unedited-server";

	private UneditedCluster() {
		super(Node::address);
	}

	/**
	 * Return the program that runs a node.
	 */
	public static Path program() {
		String program = System.getProperty(PROPERTY);
		if (program == null) {
			throw new IllegalStateException("The property " + PROPERTY
					+ " must name the program that build-server.sh builds. Run .ci/run unedited-engine.");
		}
		return Path.of(program);
	}

	/**
	 * Start a cluster, and wait until all of its nodes vote.
	 * @param count the number of nodes
	 * @param directory gets a data directory and a log for each
	 */
	public static UneditedCluster start(int count, Path directory) throws Exception {
		UneditedCluster cluster = new UneditedCluster();
		try {
			for (long id = 1; id <= count; id++) {
				Node node = cluster.keep(new Node(id, Files.createDirectories(directory.resolve("node" + id))));
				node.awaitReady();
				if (id > 1) {
					cluster.admit(node);
				}
			}
			cluster.awaitVoters();
			return cluster;
		}
		catch (Exception | AssertionError ex) {
			cluster.close();
			throw ex;
		}
	}

	/**
	 * A node of dqlite does not join by itself. The founder stays the leader, because it
	 * has its majority before and after each change.
	 */
	private void admit(Node node) throws Exception {
		Object administration = administration(subList(0, 1));
		call(administration, "add", node.id, call(named("client.net.NodeAddress"), "parse", node.address));
		call(administration, "assign", node.id, call(named("protocol.NodeRole"), "valueOf", "VOTER"));
	}

	/**
	 * A node, which can be killed and restarted with the same data. It never outlives
	 * this process.
	 */
	public static final class Node implements AutoCloseable {

		private final long id;

		private final Path directory;

		private final String address = FreePort.address();

		private JavaProcess process;

		private Node(long id, Path directory) throws IOException {
			this.id = id;
			this.directory = directory;
			this.process = launch();
		}

		private JavaProcess launch() throws IOException {
			// a new log, because the old one has the ready line of the previous process
			Path log = Files.createTempFile(this.directory.toAbsolutePath().getParent(), "node" + this.id + "-",
					".log");
			return JavaProcess.startNative(log,
					List.of(program().toString(), Long.toString(this.id), this.address, this.directory.toString()));
		}

		/**
		 * Wait until the node listens.
		 * @return the version of dqlite, with the tag of its build after {@code @}
		 */
		public String awaitReady() {
			return this.process.awaitLine("ready ");
		}

		/**
		 * Return the {@code host:port} of the node.
		 */
		public String address() {
			return this.address;
		}

		/**
		 * Kill the process with SIGKILL.
		 * @throws AssertionError with its output if it has ended by itself
		 */
		public void kill() {
			if (!this.process.isAlive()) {
				throw new AssertionError("The node " + this + " has ended by itself:\n" + this.process.output());
			}
			this.process.kill();
		}

		/**
		 * Restart a killed node with the same data and address, and wait for it.
		 */
		public void restart() throws IOException {
			this.process.close();
			this.process = launch();
			awaitReady();
		}

		@Override
		public void close() {
			this.process.close();
		}

		@Override
		public String toString() {
			return this.address;
		}

	}

}
