package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

import com.sun.jna.Memory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a local socket, which holds about 200 KB, a receive buffer as large as that of
 * TCP. Take a job that reads a result of 2 MB and commits for each row on another
 * connection. With TCP, the engine sends all rows at once and ends the read. Without this
 * buffer, the read would stay open, and fail when it exceeds {@code reader-backlog}.
 * <p>
 * A thread fills the buffer, but only from a long response until the next request. The
 * buffer is a ring outside the heap, and exists only while it holds data.
 */
final class ReadAhead {

	private static final Logger logger = LoggerFactory.getLogger(ReadAhead.class);

	/**
	 * Linux's default for the largest send buffer of TCP.
	 */
	private static final int CAPACITY = 4 * 1024 * 1024;

	/**
	 * Less than the first message of a result that has several.
	 */
	private static final int LONG_RESPONSE = 200 * 1024;

	/**
	 * The thread's pause, during which a fast client reads from the socket itself.
	 */
	private static final long PAUSE_NANOS = 50_000_000;

	private final ReentrantLock lock = new ReentrantLock();

	private final AtomicBoolean hasThread = new AtomicBoolean();

	private final NativeSocket engine;

	private final Executor threads;

	private volatile long readSinceRequest;

	private @Nullable Memory ring;

	private int start;

	private volatile int size;

	ReadAhead(NativeSocket engine, Executor threads) {
		this.engine = engine;
		this.threads = threads;
	}

	void requestSent() {
		this.readSinceRequest = 0;
	}

	boolean isFull() {
		return this.size == CAPACITY;
	}

	/**
	 * Read from the buffer, or from the socket if the buffer is empty.
	 */
	int read(byte[] bytes, int offset, int length, Source socket) throws IOException {
		this.lock.lock();
		try {
			int count = (this.ring != null && this.size > 0) ? take(this.ring, bytes, offset, length)
					: socket.read(bytes, offset, length);
			this.readSinceRequest += count;
			if (this.readSinceRequest > LONG_RESPONSE && this.hasThread.compareAndSet(false, true)) {
				startThread();
			}
			return count;
		}
		finally {
			this.lock.unlock();
		}
	}

	private int take(Memory buffer, byte[] bytes, int offset, int length) {
		int count = Math.min(length, Math.min(this.size, CAPACITY - this.start));
		buffer.read(this.start, bytes, offset, count);
		this.start = (this.start + count) % CAPACITY;
		this.size -= count;
		if (this.size == 0) {
			release();
		}
		return count;
	}

	private void startThread() {
		try {
			this.threads.execute(this::fill);
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Responses are not read ahead, because the node is stopping");
		}
	}

	private void fill() {
		try {
			LockSupport.parkNanos(PAUSE_NANOS);
			while (this.readSinceRequest > LONG_RESPONSE && !this.engine.hasHungUp()) {
				if (this.engine.poll(NativeSocket.POLLIN, -1) && !collect()) {
					LockSupport.parkNanos(PAUSE_NANOS);
				}
			}
		}
		catch (IOException ex) {
			// the client finds the end of the stream behind the buffered data
			logger.debug("A local connection has ended: {}", ex.getMessage());
		}
		finally {
			this.hasThread.set(false);
		}
	}

	/**
	 * Move some bytes from the socket to the buffer, without waiting.
	 * @return {@code false} if there are none, there is no room, or another thread reads
	 */
	boolean collect() throws IOException {
		if (!this.lock.tryLock()) {
			return false;
		}
		try {
			if (isFull() || !this.engine.poll(NativeSocket.POLLIN, 0)) {
				return false;
			}
			// allocate first, so that a lack of memory loses no data
			Memory buffer = (this.ring != null) ? this.ring : new Memory(CAPACITY);
			this.ring = buffer;
			int end = (this.start + this.size) % CAPACITY;
			byte[] bytes = new byte[Math.min(NativeSocket.BUFFER_SIZE, CAPACITY - Math.max(end, this.size))];
			int count = Math.max(this.engine.input().read(bytes), 0);
			buffer.write(end, bytes, 0, count);
			this.size += count;
			return count > 0;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Drop the buffer, when it is empty or the socket is closed. Does not wait: if
	 * another thread is using it, the garbage collector frees it later.
	 */
	void release() {
		if (this.lock.tryLock()) {
			try {
				if (this.ring != null) {
					this.ring.close();
				}
				this.ring = null;
				this.start = 0;
				this.size = 0;
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	/**
	 * Waits for bytes from the socket.
	 */
	@FunctionalInterface
	interface Source {

		int read(byte[] bytes, int offset, int length) throws IOException;

	}

}
