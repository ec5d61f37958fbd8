package io.github.dqlite4j.tool.testing;

import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.tool.DqliteTool;

/**
 * Starts the command {@code server} in processes of its own.
 */
public final class Servers {

	private static final NodeProcess.Program SERVER = NodeProcess.Program.of(DqliteTool.class.getName(), "server");

	private Servers() {
	}

	/**
	 * Start a node and wait until it serves.
	 */
	public static NodeProcess start(Path directory, String... arguments) {
		return NodeProcess.launch(SERVER, directory, List.of(arguments)).awaitReady();
	}

}
