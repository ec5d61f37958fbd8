package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A control group of its own, which gives its processes a share of a core as a container
 * with a CPU limit does. Its weight is the highest, so other work on the machine does not
 * take that share away. It needs the right to create such groups.
 */
final class CpuQuota implements AutoCloseable {

	private static final Path ROOT = Path.of("/sys/fs/cgroup");

	/** The default of Linux, which Docker and Kubernetes keep. */
	private static final int PERIOD_MICROS = 100_000;

	private final boolean isVersion2 = Files.exists(ROOT.resolve("cgroup.controllers"));

	private final Path group;

	CpuQuota(String name) throws IOException {
		Path parent = this.isVersion2 ? ROOT : ROOT.resolve("cpu");
		if (!Files.isWritable(parent)) {
			throw new IOException("No control group can be created in " + parent + ". Run this as root.");
		}
		this.group = Files.createDirectory(parent.resolve("dqlite4j-" + ProcessHandle.current().pid() + "-" + name));
	}

	void add(long pid) throws IOException {
		write("cgroup.procs", pid);
	}

	void limit(double cores) throws IOException {
		write(this.isVersion2 ? "cpu.max" : "cpu.cfs_quota_us", Math.round(cores * PERIOD_MICROS));
		write(this.isVersion2 ? "cpu.weight" : "cpu.shares", this.isVersion2 ? 10_000 : 262_144);
	}

	void lift() throws IOException {
		write(this.isVersion2 ? "cpu.max" : "cpu.cfs_quota_us", this.isVersion2 ? "max" : -1);
		write(this.isVersion2 ? "cpu.weight" : "cpu.shares", this.isVersion2 ? 100 : 1024);
	}

	private void write(String file, Object value) throws IOException {
		Files.writeString(this.group.resolve(file), value.toString());
	}

	/**
	 * Delete the group, whose processes must have ended.
	 */
	@Override
	public void close() throws IOException {
		Files.delete(this.group);
	}

}
