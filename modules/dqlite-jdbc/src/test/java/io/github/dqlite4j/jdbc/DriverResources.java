package io.github.dqlite4j.jdbc;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.testing.Awaiting;

/**
 * The threads and sockets that the driver uses in this process.
 *
 * @param threads the threads of the driver
 * @param sockets the open sockets of the whole process
 */
record DriverResources(long threads, long sockets) {

	static {
		// with its first socket, the JDK opens another one that it keeps
		try {
			new ServerSocket(0, 1, InetAddress.getLoopbackAddress()).close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the resources after all threads of the driver have ended.
	 */
	static DriverResources none() {
		Awaiting.until("the threads of earlier tests have ended", Awaiting.SOON, () -> countThreads() == 0);
		return count();
	}

	static DriverResources count() {
		return new DriverResources(countThreads(), countSockets());
	}

	/**
	 * Wait until there are no more resources than these.
	 */
	void awaitNoMore() {
		Awaiting.until("the threads have ended", Awaiting.SOON, () -> countThreads() <= this.threads);
		awaitNoMoreSockets();
	}

	void awaitNoMoreSockets() {
		Awaiting.until("the sockets are closed", Awaiting.SOON, () -> countSockets() <= this.sockets);
	}

	/**
	 * Return the number of free write permits.
	 * @return 1 if the write queue is free, or 0
	 */
	static int permits(Cluster cluster) throws InterruptedException, WriteQueue.SelfDeadlockException {
		try (WriteQueue.Permit permit = cluster.writeQueue().acquire(Deadline.within(Duration.ZERO))) {
			return (permit != null) ? 1 : 0;
		}
		catch (TimeoutException ex) {
			return 0;
		}
	}

	private static long countThreads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("dqlite-"))
			.count();
	}

	private static long countSockets() {
		File[] descriptors = new File("/proc/self/fd").listFiles();
		long sockets = 0;
		for (File descriptor : (descriptors != null) ? descriptors : new File[0]) {
			try {
				if (Files.readSymbolicLink(descriptor.toPath()).toString().startsWith("socket:")) {
					sockets++;
				}
			}
			catch (IOException ex) {
				// closed after the directory was read, like the directory's own
				// descriptor
			}
		}
		return sockets;
	}

}
