package io.github.dqlite4j.node.supervisor;

import java.io.IOException;

import io.github.dqlite4j.node.internal.supervisor.ChildNode;

/**
 * Main class of a supervised node's process. Its name is how the process is found in a
 * list of processes.
 */
final class ChildMain {

	private ChildMain() {
	}

	/**
	 * Run a node until the application stops it or ends.
	 * @param args none; the settings are read from standard input
	 * @throws IOException if standard input can't be read
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, InterruptedException {
		ChildNode.runAndExit();
	}

}
