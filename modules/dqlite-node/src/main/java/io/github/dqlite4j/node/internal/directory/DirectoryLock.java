package io.github.dqlite4j.node.internal.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Locks a data directory for one node. The engine's own lock is not enough, because the
 * engine changes files before it takes it. The operating system releases the lock when
 * the process ends.
 */
public final class DirectoryLock implements AutoCloseable {

	private static final String NAME = "dqlite-node.lock";

	/**
	 * Prefix of the system properties that mark the directories locked by this process.
	 * They are checked before the lock file is opened, because closing any channel of a
	 * file releases all locks that the process holds on it. Static fields would not work
	 * with several class loaders, as in a servlet container.
	 */
	private static final String HELD = "dqlite.internal.locked.";

	private final Path directory;

	private final Path file;

	private final FileChannel channel;

	private final boolean created;

	/** Tells the locked file from another one of the same name. */
	private final Object key;

	private DirectoryLock(Path directory, FileChannel channel, Object key, boolean created) {
		this.key = key;
		this.directory = directory;
		this.file = directory.resolve(NAME);
		this.channel = channel;
		this.created = created;
	}

	/**
	 * Lock a directory.
	 * @param directory the real path of an existing directory
	 * @return the lock
	 * @throws NodeStartException if it is locked
	 * @throws IOException if the lock file cannot be written
	 */
	public static DirectoryLock acquire(Path directory) throws IOException {
		if (System.getProperties().putIfAbsent(HELD + directory, NAME) != null) {
			throw inUse(directory, "another node in this process");
		}
		DirectoryLock lock = null;
		try {
			while (lock == null) {
				lock = tryAcquire(directory);
			}
			return lock;
		}
		finally {
			if (lock == null) {
				System.getProperties().remove(HELD + directory);
			}
		}
	}

	private static @Nullable DirectoryLock tryAcquire(Path directory) throws IOException {
		Path file = directory.resolve(NAME);
		boolean created = !Files.exists(file);
		FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE);
		boolean acquired = false;
		try {
			Object key = fileKey(file);
			FileLock lock = channel.tryLock();
			if (lock == null) {
				throw inUse(directory, "process " + read(channel));
			}
			if (key == null || !key.equals(fileKey(file))) {
				// a failed start has just deleted the
				// file, and others would lock a new one
				return null;
			}
			channel.truncate(0);
			channel.write(StandardCharsets.US_ASCII.encode(Long.toString(ProcessHandle.current().pid())), 0);
			acquired = true;
			return new DirectoryLock(directory, channel, key, created);
		}
		finally {
			if (!acquired) {
				channel.close();
			}
		}
	}

	private static @Nullable Object fileKey(Path file) throws IOException {
		try {
			return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
		}
		catch (NoSuchFileException ex) {
			return null;
		}
	}

	/**
	 * Return whether the path still leads to the locked directory.
	 */
	boolean isInPlace() throws IOException {
		return this.key.equals(fileKey(this.file));
	}

	/**
	 * Return whether the locked file still has a name somewhere. Only its descriptor can
	 * tell, which a channel does not reveal.
	 */
	boolean existsAnywhere() throws IOException {
		try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
			for (Path descriptor : descriptors) {
				if (this.key.equals(fileKey(descriptor))) {
					return (Integer) Files.getAttribute(descriptor, "unix:nlink") > 0;
				}
			}
		}
		return true;
	}

	/**
	 * Lock the directory that is now at the path, and release the former one.
	 */
	DirectoryLock renew() throws IOException {
		DirectoryLock renewed = tryAcquire(this.directory);
		if (renewed == null) {
			throw inUse(this.directory, "a process that is starting");
		}
		this.channel.close();
		return renewed;
	}

	private static String read(FileChannel channel) throws IOException {
		ByteBuffer content = ByteBuffer.allocate(20);
		channel.read(content, 0);
		return StandardCharsets.US_ASCII.decode(content.flip()).toString();
	}

	private static NodeStartException inUse(Path directory, String owner) {
		return new NodeStartException(Reason.DATA_DIRECTORY_IN_USE,
				"The data directory " + directory + " is in use by " + owner + ".",
				"Stop the other node, or give this one its own data directory.");
	}

	/**
	 * Release the lock, and remove the lock file if this lock has created it.
	 * @throws IOException if the file cannot be removed; the lock is released
	 * nevertheless
	 */
	public void discard() throws IOException {
		try {
			if (this.created) {
				Files.deleteIfExists(this.file);
			}
		}
		finally {
			close();
		}
	}

	@Override
	public void close() throws IOException {
		try {
			this.channel.close();
		}
		finally {
			System.getProperties().remove(HELD + this.directory);
		}
	}

}
