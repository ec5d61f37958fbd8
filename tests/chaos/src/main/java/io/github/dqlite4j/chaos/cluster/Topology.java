package io.github.dqlite4j.chaos.cluster;

/**
 * The topology of a cluster.
 */
public enum Topology {

	/**
	 * Regular nodes with data directories on the disk.
	 */
	PLAIN("as shipped"),

	/**
	 * Nodes behind proxies, so that links can be cut. Without a secret, they are bare
	 * engines, which hand nothing over and write no archive.
	 */
	PROXIED("behind proxies"),

	/**
	 * Regular nodes behind proxies. Their clients never retry, and a majority always
	 * returns soon.
	 */
	FAILOVER("with clients that never retry"),

	/**
	 * Regular nodes, each with its data on a small file system that can be filled.
	 */
	SMALL_DISKS("on small disks"),

	/**
	 * Regular nodes whose calls to their disks can be made to fail. Their caches are
	 * small, so that they read their disks too.
	 */
	FAILING_DISKS("on disks that fail"),

	/**
	 * Regular nodes whose unsynced writes are known, so that they can be lost. Only
	 * {@code lost-writer-timeout} frees the write lock of a silent client in time.
	 */
	WRITE_CACHES("with write caches"),

	/**
	 * Regular nodes with limits that clients reach within seconds.
	 */
	SMALL_LIMITS("with small limits"),

	/**
	 * Regular nodes behind proxies and with small limits, so that one cluster can have
	 * most kinds of faults. It runs for the whole time, in which leaks add up.
	 */
	SOAK("in a soak test");

	private final String title;

	Topology(String title) {
		this.title = title;
	}

	@Override
	public String toString() {
		return this.title;
	}

}
