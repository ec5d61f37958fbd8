package io.github.dqlite4j.node.internal.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * The size of a node's databases compared with the available memory, for a node without a
 * quota. The engine keeps all databases in memory, and needs about three times their size
 * during a start or while another node joins.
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
		return new NodeMemory(largestSnapshot(dataDirectory, NodeMemory::contentSize), Hosting.containerMemory());
	}

	/**
	 * Return the disk space of a node's largest snapshot, with its pages.
	 * @param dataDirectory its data directory
	 * @return bytes; 0 if there is none
	 * @throws IOException if the directory can't be read
	 */
	public static long snapshotOnDisk(Path dataDirectory) throws IOException {
		return largestSnapshot(dataDirectory, NodeMemory::sizeOnDisk);
	}

	private static long largestSnapshot(Path dataDirectory, ToLongFunction<Path> size) throws IOException {
		try (Stream<Path> files = Files.list(dataDirectory)) {
			return files.filter((file) -> SNAPSHOT.matcher(file.getFileName().toString()).matches())
				.mapToLong(size)
				.max()
				.orElse(0);
		}
	}

	private static long sizeOnDisk(Path snapshot) {
		try {
			return RaftDirectory.isPaged(snapshot) ? contentSize(snapshot) : Files.size(snapshot);
		}
		catch (IOException ex) {
			return snapshot.toFile().length();
		}
	}

	private static long contentSize(Path snapshot) {
		try {
			return RaftDirectory.snapshotContentSize(snapshot);
		}
		catch (IOException ex) {
			// the node has just deleted it
			return 0;
		}
	}

	/**
	 * Return whether a running node's data is near its quota, or without a quota, too
	 * large for its memory.
	 */
	public static @Nullable String problem(NodeClient node, Path dataDirectory) throws IOException {
		DataUsage data;
		try {
			data = NodeReport.read(node.ask(Request.status(), RowBatch.class)).data();
		}
		catch (IOException ex) {
			// the size of its files must do
			data = null;
		}
		return (data != null && data.quota() != 0) ? data.problem(null) : of(dataDirectory).problem();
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
