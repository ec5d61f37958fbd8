package io.github.dqlite4j.node.internal.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

import com.sun.jna.Native;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.engine.LibC;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the data directory that reserves disk space. It is deleted when the disk is
 * nearly full, so that the node can still write while it stops. An engine that can't
 * write its log stops at once, without handing over.
 * <p>
 * The file is kept while the node is stopped, so that other programs can't use the space.
 * The engine ignores it. A node that could free the missing space itself starts without
 * the file, and gets it when there is room.
 */
public final class DiskReserve {

	public static final String NAME = "dqlite-node.reserve";

	/**
	 * Must exceed the log segments of 8 MiB that the engine allocates in advance. The
	 * engine deletes them when it stops, and that space alone must not trigger a restart.
	 */
	public static final long SMALLEST = 32L * 1024 * 1024;

	/**
	 * The smallest size that can be configured. It is raised to {@link #SMALLEST}.
	 */
	public static final long SMALLEST_SETTING = 16L * 1024 * 1024;

	private static final Logger logger = LoggerFactory.getLogger(DiskReserve.class);

	private static final long MEBIBYTE = 1024L * 1024;

	private static final int O_RDWR = 2;

	private static final int EINTR = 4;

	private static final int EOPNOTSUPP = 95;

	private final Path directory;

	private final Path file;

	private final long size;

	private final DiskSpace space;

	private final LongSupplier surplus;

	/** Whether the node runs without the file. */
	private boolean isPostponed;

	/**
	 * Create the reserve of a node. Does not allocate it yet.
	 * @param directory the node's data directory
	 * @param size the size in bytes
	 * @param space the free space on the disk
	 * @param surplus gives the bytes that the node frees once it runs
	 */
	public DiskReserve(Path directory, long size, DiskSpace space, LongSupplier surplus) {
		this.surplus = surplus;
		this.directory = directory;
		this.file = directory.resolve(NAME);
		this.size = size;
		this.space = space;
	}

	/**
	 * Allocate the reserve unless it exists. Called before a node starts.
	 * @throws NodeStartException if the disk has too little space for a start
	 */
	public void take() throws NodeStartException {
		try {
			if (!isHeld()) {
				Files.deleteIfExists(this.file);
			}
			long left = left();
			this.isPostponed = left < needed() && canMakeRoom();
			if (this.isPostponed) {
				release();
				logger.warn("The disk of {} has only {} left. The dqlite node starts without its reserve, to free the"
						+ " space of its own log and drafts", this.directory, megabytes(left()));
				return;
			}
			requireSpace(left, needed());
			if (!isHeld()) {
				allocate();
			}
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.DISK_FULL,
					"The dqlite node in " + this.directory + " cannot reserve " + megabytes(this.size)
							+ " on its disk: " + ex.getMessage() + ".",
					"Make sure that the file " + this.file + " can be written, or set disk-reserve to 0 to start"
							+ " without a reserve.",
					ex);
		}
	}

	/**
	 * Return whether there is enough space for the reserve and the node.
	 * @return whether {@link #take()} would succeed
	 * @throws IOException if the free space is unknown
	 */
	public boolean canBeTaken() throws IOException {
		return hasRoom() || canMakeRoom();
	}

	private boolean hasRoom() throws IOException {
		return left() >= needed();
	}

	private long needed() throws IOException {
		return isHeld() ? lowWater() : highWater();
	}

	/**
	 * A node that has stopped without the file has less than this needs, so it waits.
	 */
	private boolean canMakeRoom() throws IOException {
		long left = left() + (isHeld() ? this.size : 0);
		return left >= lowWater() + SMALLEST && left + this.surplus.getAsLong() >= highWater();
	}

	/**
	 * Allocate the reserve of a node that runs without it, if there is room now.
	 * @throws IOException if that fails
	 */
	public void catchUp() throws IOException {
		if (this.isPostponed && hasRoom()) {
			allocate();
			this.isPostponed = false;
			logger.info("The dqlite node has made room for its reserve {}", this);
		}
	}

	private boolean isHeld() throws IOException {
		return Files.exists(this.file) && Files.size(this.file) == this.size;
	}

	private void requireSpace(long left, long least) throws NodeStartException {
		if (left < least) {
			throw new NodeStartException(Reason.DISK_FULL,
					"The disk of the data directory " + this.directory + " has " + megabytes(left)
							+ " left, and the dqlite node there does not start with less than " + megabytes(least)
							+ ": it could not write its log and snapshots.",
					"Free space on that disk (old logs and backups first, never files of the data directory), or give"
							+ " the node a larger one. If the disk is small on purpose, lower disk-reserve, which is "
							+ megabytes(this.size) + ".");
		}
	}

	/**
	 * Allocate blocks without writing them. If the file system doesn't support this,
	 * glibc writes each block, but musl does not.
	 */
	private void allocate() throws IOException {
		Files.createFile(this.file, OwnerOnly.file(this.file));
		boolean allocated = false;
		int descriptor = LibC.INSTANCE.open(this.file.toString(), O_RDWR);
		try {
			int error = (descriptor >= 0) ? fallocate(descriptor) : Native.getLastError();
			if (error == EOPNOTSUPP) {
				writeZeros();
			}
			else if (error != 0) {
				throw new IOException(LibC.INSTANCE.strerror(error));
			}
			allocated = true;
		}
		finally {
			if (descriptor >= 0) {
				LibC.INSTANCE.close(descriptor);
			}
			if (!allocated) {
				Files.deleteIfExists(this.file);
			}
		}
	}

	private void writeZeros() throws IOException {
		byte[] zeros = new byte[(int) MEBIBYTE];
		try (OutputStream out = Files.newOutputStream(this.file)) {
			for (long left = this.size; left > 0; left -= zeros.length) {
				out.write(zeros, 0, (int) Math.min(left, zeros.length));
			}
		}
	}

	private int fallocate(int descriptor) {
		int error = LibC.INSTANCE.posix_fallocate(descriptor, 0, this.size);
		while (error == EINTR) {
			error = LibC.INSTANCE.posix_fallocate(descriptor, 0, this.size);
		}
		return error;
	}

	/**
	 * Delete the reserve.
	 * @throws IOException if the file cannot be deleted
	 */
	public void release() throws IOException {
		Files.deleteIfExists(this.file);
	}

	/**
	 * Return the free disk space, not counting the reserve.
	 * @return the free space in bytes
	 * @throws IOException if the free space is unknown
	 */
	public long left() throws IOException {
		return this.space.usable();
	}

	/**
	 * Return the free space below which a running node stops: half of the reserve.
	 */
	public long lowWater() {
		return this.size / 2;
	}

	/**
	 * Return the free space that a node without a reserve needs to start: twice the
	 * reserve. After the allocation, enough is left to keep the node running.
	 */
	public long highWater() {
		return 2 * this.size;
	}

	/**
	 * Return the size of the reserve for a configured size.
	 * @param configured the configured number of bytes, or 0 for none
	 * @return 0 or at least {@link #SMALLEST}
	 */
	public static long sizeFor(long configured) {
		if (configured == 0 || configured >= SMALLEST) {
			return configured;
		}
		logger.warn("The disk-reserve of {} is too small to protect the node, which reserves {} instead",
				megabytes(configured), megabytes(SMALLEST));
		return SMALLEST;
	}

	/**
	 * Format a number of bytes for messages.
	 */
	public static String megabytes(long bytes) {
		return bytes / MEBIBYTE + " MB";
	}

	@Override
	public String toString() {
		return this.file + " of " + megabytes(this.size);
	}

}
