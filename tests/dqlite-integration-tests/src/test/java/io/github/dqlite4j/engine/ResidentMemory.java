package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.testing.NodeProcess;

/**
 * The resident memory of a node in bytes.
 *
 * @param now its current size
 * @param peak its largest size since the node started
 */
record ResidentMemory(long now, long peak) {

	static ResidentMemory of(NodeProcess node) throws IOException {
		for (ProcessHandle child : ProcessHandle.current().children().toList()) {
			Path process = Path.of("/proc", Long.toString(child.pid()));
			if (child.isAlive() && Files.readString(process.resolve("cmdline")).contains(node.directory() + "\0")) {
				String status = Files.readString(process.resolve("status"));
				return new ResidentMemory(bytes(status, "VmRSS"), bytes(status, "VmHWM"));
			}
		}
		throw new AssertionError("The node is not running. " + node.log());
	}

	/**
	 * Forget the peak so far, and return the current size.
	 */
	static long resetPeak(NodeProcess node) throws IOException {
		Files.writeString(Path.of("/proc/" + node.pid() + "/clear_refs"), "5");
		return of(node).now();
	}

	private static long bytes(String status, String name) {
		return 1024 * Long.parseLong(status.replaceFirst("(?s).*" + name + ":\\s*(\\d+).*", "$1"));
	}

}
