package io.github.dqlite4j.node.internal.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the default of {@code max-connections} from the limits of the process.
 * Connections may take half of its free descriptors, of its threads and of its heap. The
 * other half is for the node's files, the members, operators and the application.
 *
 * @param descriptors how many more files and sockets the process may open
 * @param threads how many threads it may have
 * @param heap the largest size of its heap
 * @param memory the bytes outside the heap that are meant for connections
 */
public record ConnectionBudget(long descriptors, long threads, long heap, long memory) {

	private static final Logger logger = LoggerFactory.getLogger(ConnectionBudget.class);

	private static final long KILOBYTE = 1024;

	/**
	 * Both costs were measured with 30 tables. They include the descriptor of a client in
	 * the same process, but not the page cache.
	 */
	private static final Cost PLAIN = new Cost(2, 1, 0, 200 * KILOBYTE);

	private static final Cost ENCRYPTED = new Cost(4, 2, 80 * KILOBYTE, 450 * KILOBYTE);

	/**
	 * However small the memory is, 150 clients must fit beside the node's application.
	 * That can use its pool of 10, the 20 shared connections of its spare pool, and 5 for
	 * events.
	 */
	private static final int FEWEST_BY_MEMORY = 150 + 35;

	private static final int FEWEST = 8;

	/**
	 * What {@code page_cache.c} allows each connection, as a part of their memory.
	 */
	private static final int PART_FOR_PAGE_CACHE = 128;

	private static final long LARGEST_PAGE_CACHE = 2000 * KILOBYTE;

	private static final int PART_FOR_HANDSHAKES = 16;

	private static final long UNLIMITED = Integer.MAX_VALUE;

	/**
	 * Read the limits of this process.
	 * @param root the directory that contains {@code proc} and {@code sys}
	 */
	public static ConnectionBudget read(Path root, long memory) {
		List<String> limits = lines(root.resolve("proc/self/limits"));
		String[] open = root.resolve("proc/self/fd").toFile().list();
		long threads = Cgroups.of(root, "pids").lowest("pids.max", "");
		return new ConnectionBudget(numberAfter("Max open files", limits) - ((open != null) ? open.length : 0),
				Math.min(numberAfter("Max processes", limits), threads), Runtime.getRuntime().maxMemory(), memory);
	}

	private static long numberAfter(String label, List<String> lines) {
		return lines.stream()
			.filter((line) -> line.startsWith(label))
			.map((line) -> line.substring(label.length()).strip().split(" ", 2)[0])
			.filter((word) -> word.matches("\\d{1,9}"))
			.mapToLong(Long::parseLong)
			.findFirst()
			.orElse(UNLIMITED);
	}

	private static List<String> lines(Path file) {
		try {
			return Files.readAllLines(file);
		}
		catch (IOException ex) {
			logger.trace("{} sets no limit", file, ex);
			return List.of();
		}
	}

	/**
	 * Return how many connections fit. Encrypted ones cost more.
	 */
	public int maxConnections(boolean encrypted) {
		Cost cost = encrypted ? ENCRYPTED : PLAIN;
		long bySystem = Math.min(this.descriptors / cost.descriptors(), this.threads / cost.threads()) / 2;
		// a page cache only grows with what is read, so it counts as half full
		long pageCache = Math.min(this.memory / PART_FOR_PAGE_CACHE, LARGEST_PAGE_CACHE) / 2;
		long byMemory = Math.min(this.memory / (cost.memory() + pageCache), this.heap / 2 / Math.max(cost.heap(), 1));
		return (int) Math.max(Math.min(bySystem, Math.max(byMemory, FEWEST_BY_MEMORY)), FEWEST);
	}

	/**
	 * Return how many clients may be in their TLS handshake, before the engine counts
	 * them.
	 */
	public int handshakes() {
		return (int) Math.max(Math.min(this.descriptors, this.threads) / PART_FOR_HANDSHAKES, FEWEST);
	}

	/**
	 * What one connection takes.
	 */
	private record Cost(int descriptors, int threads, long heap, long memory) {
	}

}
