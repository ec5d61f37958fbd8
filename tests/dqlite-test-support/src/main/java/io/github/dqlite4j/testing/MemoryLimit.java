package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Imitates the memory limit of a container, without cgroups: the process gets SIGKILL
 * when its resident memory has passed the limit. The kernel remembers the peak, so a
 * spike between two polls counts too. Unlike in a container, the buffers of sockets and
 * the page cache of files that are not mapped don't count.
 * <p>
 * Under AddressSanitizer, which multiplies the memory of a process, nothing is killed.
 */
public final class MemoryLimit {

	/**
	 * Whether a process that passes its limit is killed.
	 */
	public static final boolean ENFORCED = System.getenv("ASAN_OPTIONS") == null;

	private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

	private final ProcessHandle process;

	private final int megabytes;

	private final AtomicLong peak = new AtomicLong();

	private MemoryLimit(ProcessHandle process, int megabytes) {
		this.process = process;
		this.megabytes = megabytes;
	}

	/**
	 * Return the options that make a JVM size itself as it does in a container, with a
	 * quarter of the memory for the heap.
	 * @param megabytes the limit of the container
	 */
	public static List<String> jvmOptions(int megabytes) {
		return List.of("-XX:MaxRAM=" + megabytes + "m", "-Xmx" + megabytes / 4 + "m");
	}

	static MemoryLimit watch(ProcessHandle process, int megabytes) {
		MemoryLimit limit = new MemoryLimit(process, megabytes);
		Thread watcher = new Thread(limit::enforce, "memory-limit-" + process.pid());
		watcher.setDaemon(true);
		watcher.start();
		return limit;
	}

	private void enforce() {
		while (this.process.isAlive()) {
			if (isExceeded()) {
				this.process.destroyForcibly();
				return;
			}
			LockSupport.parkNanos(POLL_INTERVAL.toNanos());
		}
	}

	/**
	 * Return the peak of the resident memory in bytes, also after the process has ended.
	 */
	public long peak() {
		return this.peak.accumulateAndGet(this.process.isAlive() ? readPeak() : 0, Math::max);
	}

	private long readPeak() {
		try {
			return Files.readAllLines(Path.of("/proc/" + this.process.pid() + "/status"))
				.stream()
				.filter((line) -> line.startsWith("VmHWM:"))
				.mapToLong((line) -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
				.sum();
		}
		catch (IOException ex) {
			// the process has just ended
			return 0;
		}
	}

	/**
	 * Return whether the process has passed the limit, and is killed for it.
	 */
	public boolean isExceeded() {
		return peak() > ((long) this.megabytes << 20) && ENFORCED;
	}

	@Override
	public String toString() {
		return (isExceeded() ? "killed at " : "a peak of ") + (peak() >> 20)
				+ " MB of resident memory, with a limit of " + this.megabytes + " MB";
	}

}
