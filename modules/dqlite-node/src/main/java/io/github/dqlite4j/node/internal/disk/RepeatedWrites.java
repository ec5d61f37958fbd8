package io.github.dqlite4j.node.internal.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes files whose content a node also has in memory, such as the list of members. A
 * write that fails is logged and kept, until it succeeds or a newer one replaces it. The
 * watch of the disk repeats it. Thread-safe.
 */
public final class RepeatedWrites {

	private static final Logger logger = LoggerFactory.getLogger(RepeatedWrites.class);

	/** The files of all nodes in this process. */
	private static final Map<Path, Failure> failures = new ConcurrentHashMap<>();

	/** Keeps a repetition from overtaking a newer write. */
	private static final ReentrantLock lock = new ReentrantLock();

	private RepeatedWrites() {
	}

	/**
	 * Write a file now, or else later.
	 * @param file a file in a data directory
	 * @param write writes all of it anew, since a failed sync may have lost any part
	 */
	public static void write(Path file, Write write) {
		lock.lock();
		try {
			write.run();
			if (failures.remove(file) != null) {
				logger.info("The file {} could be written again", file);
			}
		}
		catch (IOException ex) {
			String warning = "The file " + file + " can't be written (" + ex
					+ "). The dqlite node keeps trying. Check the disk.";
			if (failures.put(file, new Failure(write, warning)) == null) {
				logger.warn("{}", warning);
			}
		}
		finally {
			lock.unlock();
		}
	}

	/**
	 * Repeat the failed writes in a data directory.
	 */
	public static void repeatIn(Path directory) {
		if (warningFor(directory) == null) {
			return;
		}
		lock.lock();
		try {
			failures.forEach((file, failure) -> {
				if (directory.equals(file.getParent())) {
					write(file, failure.write());
				}
			});
		}
		finally {
			lock.unlock();
		}
	}

	/**
	 * Describe a failed write in a data directory.
	 * @return sentences, or {@code null} if there is none
	 */
	public static @Nullable String warningFor(Path directory) {
		return failures.entrySet()
			.stream()
			.filter((failure) -> directory.equals(failure.getKey().getParent()))
			.map((failure) -> failure.getValue().warning())
			.findFirst()
			.orElse(null);
	}

	/**
	 * Drop the failed writes of a node that has stopped. Its next start learns their
	 * content anew.
	 */
	public static void dropIn(Path directory) {
		failures.keySet().removeIf((file) -> directory.equals(file.getParent()));
	}

	/**
	 * The write of a file.
	 */
	@FunctionalInterface
	public interface Write {

		/**
		 * Write the file.
		 */
		void run() throws IOException;

	}

	private record Failure(Write write, String warning) {
	}

}
