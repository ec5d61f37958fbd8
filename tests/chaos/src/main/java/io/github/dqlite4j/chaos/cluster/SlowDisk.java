package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Delays the syncs and synchronous writes of a process that is started with
 * {@link #wrapper()}, by the library {@code slow-disk.c}.
 */
public final class SlowDisk {

	private final Path library;

	private final Path setting;

	/**
	 * Create a disk without a delay.
	 * @param library the compiled library
	 * @param setting a new file, through which the process is told the delay
	 */
	SlowDisk(Path library, Path setting) throws IOException {
		this.library = library;
		this.setting = Files.write(setting, new byte[Integer.BYTES]).toAbsolutePath();
	}

	/**
	 * Return the command prefix that starts a process with this disk. Libraries that are
	 * already preloaded stay first.
	 */
	List<String> wrapper() {
		return List.of("env", "SLOW_DISK=" + this.setting, "sh", "-c",
				"LD_PRELOAD=\"${LD_PRELOAD:+$LD_PRELOAD:}$0\" exec \"$@\"", this.library.toString());
	}

	/**
	 * Set the delay, also for later processes.
	 * @param millis the longest delay, of which each call takes at least half; 0 for none
	 * @throws IOException if the process can't be told
	 */
	public void delay(int millis) throws IOException {
		// the file is mapped, and must not be truncated
		Files.write(this.setting,
				ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(millis).array(),
				StandardOpenOption.WRITE);
	}

}
