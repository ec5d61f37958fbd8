package io.github.dqlite4j.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.testing.Relay;

/**
 * Drops the leader's messages with entries while it is closed. Heartbeats and clients
 * pass, so the leader keeps its lease but can't commit. Snapshots are not understood.
 */
final class EntryGate implements Relay.Link {

	private static final int CONNECT = 11;

	private static final int APPEND_ENTRIES = 1;

	private static final int ENTRY_COUNT = 32;

	private static final int FIRST_ENTRY_LENGTH = 52;

	private static final int ENTRY_HEADER = 16;

	private final AtomicLong passed = new AtomicLong();

	private volatile int largestAllowed = Integer.MAX_VALUE;

	void close() {
		openUpTo(-1);
	}

	void open() {
		openUpTo(Integer.MAX_VALUE);
	}

	void openUpTo(int entryBytes) {
		this.largestAllowed = entryBytes;
	}

	/**
	 * Return the size of the largest entry that has passed since the last call.
	 */
	long takeLargestEntry() {
		return this.passed.getAndSet(0);
	}

	@Override
	public void forwardRequests(InputStream sender, OutputStream node) throws IOException {
		ByteBuffer start = read(sender, 16);
		node.write(start.array());
		if (start.get(12) != CONNECT) {
			sender.transferTo(node);
			return;
		}
		node.write(read(sender, 8 * start.getInt(8)).array());
		while (true) {
			ByteBuffer preamble = read(sender, 16);
			ByteBuffer header = read(sender, preamble.getInt(8));
			int count = (preamble.get(0) == APPEND_ENTRIES) ? header.getInt(ENTRY_COUNT) : 0;
			int length = 0;
			int largest = 0;
			for (int i = 0; i < count; i++) {
				int entry = header.getInt(FIRST_ENTRY_LENGTH + i * ENTRY_HEADER);
				length += entry;
				largest = Math.max(largest, entry);
			}
			ByteBuffer entries = read(sender, length);
			if (count == 0 || largest <= this.largestAllowed) {
				this.passed.accumulateAndGet(largest, Math::max);
				node.write(ByteBuffer.allocate(preamble.capacity() + header.capacity() + length)
					.put(preamble)
					.put(header)
					.put(entries)
					.array());
			}
		}
	}

	private static ByteBuffer read(InputStream in, int length) throws IOException {
		byte[] bytes = in.readNBytes(length);
		if (bytes.length < length) {
			throw new IOException("closed");
		}
		return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
	}

}
