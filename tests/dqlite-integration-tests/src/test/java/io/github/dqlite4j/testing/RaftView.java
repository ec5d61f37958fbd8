package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;

/**
 * Shows what the Raft of a running node does.
 */
public final class RaftView {

	private static final int VERSION = 8;

	private static final int TERM = 16;

	private static final int CANDIDATE = 24;

	private RaftView() {
	}

	public static NodeReport status(NodeProcess node) throws IOException, EngineException {
		NodeAddress address = NodeAddress.parse(node.address());
		return new ClusterAdministration(List.of(address), Duration.ofSeconds(30)).status(address).orElseThrow();
	}

	/**
	 * Wait until all followers have confirmed the whole log.
	 */
	public static void awaitFollowersOf(NodeProcess leader) {
		Awaiting.until("the followers have the whole log",
				() -> status(leader).lag().values().stream().allMatch((lag) -> lag == 0));
	}

	/**
	 * Return what a node has stored last.
	 * @param directory its data directory
	 */
	public static Vote vote(Path directory) throws IOException {
		ByteBuffer first = read(directory.resolve("metadata1"));
		ByteBuffer second = read(directory.resolve("metadata2"));
		ByteBuffer newer = (first.getLong(VERSION) > second.getLong(VERSION)) ? first : second;
		return new Vote(newer.getLong(TERM), newer.getLong(CANDIDATE));
	}

	private static ByteBuffer read(Path file) throws IOException {
		return ByteBuffer.allocate(CANDIDATE + Long.BYTES)
			.order(ByteOrder.LITTLE_ENDIAN)
			.put(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
	}

	/**
	 * A term, and the node that got the vote in it, or 0.
	 */
	public record Vote(long term, long candidate) {
	}

}
