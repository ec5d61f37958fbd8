package io.github.dqlite4j.chaos.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the process that has opened a TCP connection, as {@code ss -p} does. A proxy has
 * no other way to tell its peers apart: all have the same IP address, and TLS hides the
 * ID that a node sends.
 */
final class SocketOwner {

	private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp6"), Path.of("/proc/net/tcp"));

	private static final int INODE_COLUMN = 9;

	private static final Pattern BLANKS = Pattern.compile(" +");

	private static final int NOBODY = -1;

	private final List<Long> pids;

	private final Map<Ports, Integer> owners = new ConcurrentHashMap<>();

	private final Lock scanning = new ReentrantLock();

	/**
	 * Create a search for a short time, after which ports may be used again.
	 */
	SocketOwner(List<Long> pids) {
		this.pids = pids;
	}

	/**
	 * Return the index of the process that is connected from one port to another, or a
	 * negative number for any other process.
	 */
	int of(int from, int to) {
		Ports ports = new Ports(from, to);
		if (!this.owners.containsKey(ports)) {
			// a scan is slow, and answers all who have waited for it
			this.scanning.lock();
			try {
				if (!this.owners.containsKey(ports)) {
					scan();
				}
			}
			finally {
				this.scanning.unlock();
			}
		}
		return this.owners.getOrDefault(ports, NOBODY);
	}

	private void scan() {
		List<String> lines = TABLES.stream().filter(Files::exists).flatMap(SocketOwner::established).toList();
		Map<String, Integer> sockets = new HashMap<>();
		for (int i = 0; i < this.pids.size(); i++) {
			File[] descriptors = new File("/proc/" + this.pids.get(i) + "/fd").listFiles();
			for (File descriptor : (descriptors != null) ? descriptors : new File[0]) {
				sockets.put(target(descriptor), i);
			}
		}
		for (String line : lines) {
			String[] columns = BLANKS.split(line.strip());
			this.owners.put(new Ports(port(columns[1]), port(columns[2])),
					sockets.getOrDefault("socket:[" + columns[INODE_COLUMN] + "]", NOBODY));
		}
	}

	private static Stream<String> established(Path table) {
		try {
			return Files.readAllLines(table).stream().filter((line) -> line.contains(" 01 "));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static int port(String address) {
		return HexFormat.fromHexDigits(address.substring(address.indexOf(':') + 1));
	}

	private static String target(File descriptor) {
		try {
			return Files.readSymbolicLink(descriptor.toPath()).toString();
		}
		catch (IOException ex) {
			// it was closed since it was listed
			return "";
		}
	}

	private record Ports(int from, int to) {
	}

}
