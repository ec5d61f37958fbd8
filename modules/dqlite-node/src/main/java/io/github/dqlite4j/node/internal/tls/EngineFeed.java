package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Passes decrypted data to the engine, which does not read while a statement runs. A
 * thread that waited for it would not see the client leave, and the statement would go
 * on. What does not fit into the socket is therefore left to a second thread, up to a
 * limit.
 */
final class EngineFeed {

	/**
	 * Several times what the driver sends behind a running request.
	 */
	private static final int MAX_BACKLOG = 1024 * 1024;

	/**
	 * How long the end of the stream waits behind data that the engine does not read.
	 */
	private static final long PATIENCE_MILLIS = 500;

	private final NativeSocket engine;

	private final Executor threads;

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition changed = this.lock.newCondition();

	/**
	 * The unwritten data, including the part that is being written.
	 */
	private final Queue<byte[]> backlog = new ArrayDeque<>();

	private int backlogBytes;

	private boolean hasThread;

	private boolean closed;

	EngineFeed(NativeSocket engine, Executor threads) {
		this.engine = engine;
		this.threads = threads;
	}

	void write(byte[] bytes, int length) throws IOException {
		this.lock.lock();
		try {
			while (this.backlogBytes >= MAX_BACKLOG && !this.closed) {
				this.changed.await();
			}
			if (this.closed) {
				throw new SocketException("The local socket is closed");
			}
			int written = this.backlog.isEmpty() ? this.engine.offer(bytes, 0, length) : 0;
			if (written < length) {
				this.backlog.add(Arrays.copyOfRange(bytes, written, length));
				this.backlogBytes += length - written;
				this.changed.signalAll();
				if (!this.hasThread) {
					this.hasThread = true;
					this.threads.execute(this::drain);
				}
			}
		}
		catch (InterruptedException ex) {
			throw interrupted();
		}
		finally {
			this.lock.unlock();
		}
	}

	private static InterruptedIOException interrupted() {
		Thread.currentThread().interrupt();
		return new InterruptedIOException("The thread was interrupted");
	}

	private void drain() {
		this.lock.lock();
		try {
			while (!this.closed) {
				byte[] next = this.backlog.peek();
				if (next == null) {
					this.changed.awaitUninterruptibly();
				}
				else {
					writeUnlocked(next);
					this.backlogBytes -= this.backlog.remove().length;
					this.changed.signalAll();
				}
			}
		}
		catch (IOException ex) {
			// the next write reports it
			close();
		}
		catch (OutOfMemoryError ex) {
			close();
			this.engine.close();
			throw ex;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void writeUnlocked(byte[] bytes) throws IOException {
		this.lock.unlock();
		try {
			this.engine.output().write(bytes);
		}
		finally {
			this.lock.lock();
		}
	}

	/**
	 * Pass on the end of the stream: after the remaining data as long as the engine reads
	 * it, otherwise in its place.
	 */
	void end() throws IOException {
		this.lock.lock();
		try {
			boolean reads = true;
			while (reads && !this.backlog.isEmpty() && !this.closed) {
				reads = this.changed.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
			}
			close();
			this.engine.shutdownOutput();
		}
		catch (InterruptedException ex) {
			throw interrupted();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Drop the remaining data, and end the second thread.
	 */
	void close() {
		this.lock.lock();
		try {
			this.closed = true;
			this.changed.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

}
