package io.github.dqlite4j.node;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.sun.management.OperatingSystemMXBean;
import org.jspecify.annotations.Nullable;

/**
 * The size of a node's databases compared with the available memory. The engine keeps all
 * databases in memory, and needs about three times their size during a start or while
 * another node joins.
 *
 * @param databases the size of all databases in bytes, as of the last snapshot; 0 if
 * there is none
 * @param machine the memory of the machine or container in bytes
 */
public record NodeMemory(long databases, long machine) {

	private static final Pattern SNAPSHOT = Pattern.compile("snapshot-\\d+-\\d+-\\d+");

	/**
	 * Warn at a quarter of the memory, before the databases reach a third.
	 */
	private static final int PARTS = 4;

	private static final long MEBIBYTE = 1024 * 1024;

	/**
	 * Return the memory of a node.
	 * @param dataDirectory its data directory
	 * @return the memory
	 * @throws IOException if the directory can't be read
	 */
	public static NodeMemory of(Path dataDirectory) throws IOException {
		try (Stream<Path> files = Files.list(dataDirectory)) {
			long databases = files.filter((file) -> SNAPSHOT.matcher(file.getFileName().toString()).matches())
				.mapToLong((file) -> file.toFile().length())
				.max()
				.orElse(0);
			return new NodeMemory(databases,
					ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
		}
	}

	/**
	 * Return whether the databases are too large for the memory.
	 * @return a description of the problem and its remedy, or {@code null} if there is
	 * none
	 */
	public @Nullable String problem() {
		if (this.databases <= this.machine / PARTS) {
			return null;
		}
		return "The databases take " + this.databases / MEBIBYTE + " MiB of " + this.machine / MEBIBYTE
				+ " MiB of memory, and a node needs three times their size to start and to let others join. Give all"
				+ " nodes more memory, or delete data and run VACUUM.";
	}

}
