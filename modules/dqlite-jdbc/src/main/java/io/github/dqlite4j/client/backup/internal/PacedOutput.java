package io.github.dqlite4j.client.backup.internal;

import java.io.FilterOutputStream;
import java.io.Flushable;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Syncs a file after every 16 MB. A node may run in the same process, and gigabytes that
 * wait for one sync would fill its container and hold up the writes of its log.
 */
public final class PacedOutput extends FilterOutputStream {

	private static final long PORTION = 16 << 20;

	private final Flushable sync;

	private long unsynced;

	/**
	 * Wrap the stream of a file. The caller makes the last sync.
	 * @param file a stream without a buffer
	 * @param sync waits until the file is on the disk
	 */
	public PacedOutput(OutputStream file, Flushable sync) {
		super(file);
		this.sync = sync;
	}

	@Override
	public void write(byte[] bytes, int offset, int count) throws IOException {
		this.out.write(bytes, offset, count);
		this.unsynced += count;
		if (this.unsynced >= PORTION) {
			this.unsynced = 0;
			this.sync.flush();
		}
	}

}
