package io.github.dqlite4j.node.internal.memory;

/**
 * The memory that a node may use outside the Java heap, and how it is divided.
 * <p>
 * Of 160 MB, the log and the queues to followers get 20 MB, and connections 20 MB. The
 * other 120 MB are the {@linkplain #workspace() workspace}, which the engine divides
 * while it runs: up to 40 % for the data, and the rest for statements, transactions and
 * copies of the data.
 *
 * @param bytes the budget, or 0 for no limit
 */
public record MemoryBudget(long bytes) {

	static final long MEGABYTE = 1024 * 1024;

	/**
	 * The smallest budget.
	 */
	public static final long SMALLEST = 32 * MEGABYTE;

	private static final long LARGEST_LOG = 256 * MEGABYTE;

	private static final long LARGEST_BACKLOG = 256 * MEGABYTE;

	private static final long LARGEST_CONNECTION_RESERVE = 512 * MEGABYTE;

	/**
	 * Return the default of {@code log-size}. The log can take twice as much.
	 * @return bytes
	 */
	public long logSize() {
		return Math.min(part(16), LARGEST_LOG);
	}

	/**
	 * Return the default of {@code reader-backlog} without the disk. With it, later reads
	 * may keep twice as much memory before the oldest is ended.
	 * @return bytes
	 */
	public long readerBacklog() {
		return Math.min(part(8), LARGEST_BACKLOG);
	}

	/**
	 * Return the memory for connections, with their threads, schemas and page caches.
	 * @return bytes, or {@link Long#MAX_VALUE} for no limit
	 */
	public long connections() {
		return part(8);
	}

	/**
	 * Return the memory for the data and for the work on it.
	 * @return bytes, or 0 for no limit
	 */
	public long workspace() {
		return (this.bytes == 0) ? 0 : this.bytes - 2 * logSize() - Math.min(connections(), LARGEST_CONNECTION_RESERVE);
	}

	private long part(int parts) {
		return (this.bytes == 0) ? Long.MAX_VALUE : this.bytes / parts / MEGABYTE * MEGABYTE;
	}

}
