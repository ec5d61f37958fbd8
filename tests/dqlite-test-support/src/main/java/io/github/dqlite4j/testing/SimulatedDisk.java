package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Changes what the disk of a node seems to be, by the library {@code simulated-disk.c}.
 * The node must run as the {@link #program()}.
 */
public final class SimulatedDisk {

	private final Path data;

	private final Path control;

	private final Path library;

	/**
	 * Create an ordinary disk.
	 * @param data the data directory. The files of the library are put beside it
	 */
	public SimulatedDisk(Path data) throws IOException {
		this.data = data;
		this.control = Files.createDirectories(Path.of(data + ".simulated"));
		this.library = PreloadedLibrary.compile("simulated-disk", this.control);
	}

	/**
	 * Return a node on this disk. Libraries that are already preloaded stay first.
	 */
	public NodeProcess.Program program() {
		return NodeProcess.Program.NODE
			.wrappedBy(List.of("env", "SIMULATED_DISK=" + this.control, "SIMULATED_DISK_DATA=" + this.data, "sh", "-c",
					"LD_PRELOAD=\"${LD_PRELOAD:+$LD_PRELOAD:}$0\" exec \"$@\"", this.library.toString()));
	}

	/**
	 * Set the size that the disk reports. Writes beyond it succeed all the same.
	 */
	public SimulatedDisk resize(long megabytes) throws IOException {
		try (RandomAccessFile size = new RandomAccessFile(this.control.resolve("size").toFile(), "rw")) {
			size.setLength(megabytes << 20);
		}
		return this;
	}

	/**
	 * Switch a trait on or off.
	 */
	public SimulatedDisk set(Trait trait, boolean isOn) throws IOException {
		Path file = this.control.resolve(trait.name().toLowerCase(Locale.ROOT).replace('_', '-'));
		if (isOn) {
			Files.write(file, new byte[0]);
		}
		else {
			Files.deleteIfExists(file);
		}
		return this;
	}

	/**
	 * Return whether a read has had to wait.
	 */
	public boolean hasHeldARead() {
		return Files.exists(this.control.resolve("held"));
	}

	/**
	 * How a disk can differ.
	 */
	public enum Trait {

		/** It has the type of tmpfs. */
		TMPFS,

		/** The cache of the system has no page. */
		UNCACHED,

		/** Reads of the page file wait. */
		HOLD_READS,

		/** They fail. */
		FAIL_READS

	}

}
