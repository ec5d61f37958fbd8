package io.github.dqlite4j.client.internal;

import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * How much data a cluster has, and how much it may have. All sizes are in bytes.
 *
 * @param size the pages of all databases
 * @param quota the most that they may take, or 0 for no limit
 * @param free the pages of deleted rows, by the name of the database that can reuse them
 * @param followsDisk whether a disk sets the quota, and not the memory
 * @param pages where the node has them, or {@code null} if its engine has no page file
 */
public record DataUsage(long size, long quota, Map<String, Long> free, boolean followsDisk, @Nullable Pages pages) {

	/**
	 * A statement for a transaction that has the write lock, and has added nothing yet.
	 * It may then pass the quota by half. That is for work without which a full database
	 * could not be shrunk or restored. Other engines just answer it.
	 */
	public static final String MAINTENANCE = "SELECT 'dqlite_maintenance'";

	/**
	 * The warning begins when less than this part of the quota is left.
	 */
	private static final int WARNING_PART = 5;

	private static final double MEGABYTE = 1024 * 1024;

	/**
	 * Return the size of the data.
	 * @return the pages that are in use
	 */
	public long used() {
		return this.size - this.free.values().stream().mapToLong(Long::longValue).sum();
	}

	/**
	 * Return by how much the data can grow, if there is a quota.
	 * @param database the database that grows, or {@code null} for all together
	 * @return the rest of the quota, and the free pages
	 */
	public long room(@Nullable DatabaseName database) {
		return Math.max(this.quota - this.size, 0)
				+ ((database != null) ? this.free.getOrDefault(database.value(), 0L) : this.size - used());
	}

	/**
	 * Return whether the data is near its quota, or above it.
	 * @param database the database that grows, or {@code null} for all together
	 * @return the problem and its remedy, or {@code null} if there is none
	 */
	public @Nullable String problem(@Nullable DatabaseName database) {
		if (this.quota == 0 || room(database) >= this.quota / WARNING_PART && used() <= this.quota) {
			return null;
		}
		String scarce = this.followsDisk ? "disk space" : "memory";
		return String.format(Locale.ROOT,
				"The data takes %.1f MB, and the %s of the smallest node allows %.1f MB. There is room for %.1f MB"
						+ " more. Writes that need more fail with 53100. Delete data, or give all nodes more %s.",
				used() / MEGABYTE, scarce, this.quota / MEGABYTE, room(database) / MEGABYTE, scarce);
	}

	/**
	 * The page file and the cache of a node. It counts from its start.
	 *
	 * @param onDisk the space that the file takes
	 * @param cached the size of the pages in the cache
	 * @param hits how often SQLite has found a page in memory
	 * @param misses how often it has needed the file
	 * @param scrubbed the size of the pages that were verified in the background
	 * @param isDamaged whether the node knows of a page that it can't read
	 */
	public record Pages(long onDisk, long cached, long hits, long misses, long scrubbed, boolean isDamaged) {

	}

}
