package io.github.dqlite4j.node;

import java.io.IOException;
import java.time.Duration;

import io.github.dqlite4j.node.internal.transport.LocalAddress;
import io.github.dqlite4j.node.internal.transport.NodeClient;

/**
 * Connects to the local socket of the engine in another process.
 */
final class LocalSocketMain {

	private LocalSocketMain() {
	}

	public static void main(String[] args) {
		try {
			System.out.println(new NodeClient(new LocalAddress(args[0]), Duration.ofSeconds(10)).leader());
		}
		catch (IOException ex) {
			System.out.println("refused: " + ex);
		}
	}

}
