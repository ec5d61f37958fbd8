package io.github.dqlite4j.node.internal.tls;

import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;

/**
 * Lets only a few handshakes compute at a time. Otherwise a storm of them takes the CPU
 * time from Raft, and none ends before its deadline. Thread-safe.
 * <p>
 * Those that have begun go first, and then the others in their order. If the first of
 * these has waited long, the newest goes first, whose client is the least likely to give
 * up meanwhile.
 */
final class Turns {

	private final ReentrantLock lock = new ReentrantLock();

	private final Deque<Turn> begun = new ArrayDeque<>();

	private final Deque<Turn> fresh = new ArrayDeque<>();

	private final long longWaitNanos;

	private int free;

	Turns(int count, Duration longWait) {
		this.free = count;
		this.longWaitNanos = longWait.toNanos();
	}

	Turn newTurn() {
		return new Turn();
	}

	private @Nullable Turn next() {
		if (!this.begun.isEmpty()) {
			return this.begun.poll();
		}
		Turn oldest = this.fresh.peek();
		boolean isLate = oldest != null && System.nanoTime() - oldest.createdAt > this.longWaitNanos;
		return isLate ? this.fresh.pollLast() : this.fresh.poll();
	}

	private void handOut() {
		while (this.free > 0) {
			Turn turn = next();
			if (turn == null) {
				return;
			}
			this.free--;
			turn.isHeld = true;
			turn.changed.signal();
		}
	}

	/**
	 * The place of one handshake.
	 */
	final class Turn {

		private final long createdAt = System.nanoTime();

		private final Condition changed = Turns.this.lock.newCondition();

		private boolean hasBegun;

		private boolean isHeld;

		private boolean hasEnded;

		/**
		 * Wait until this handshake may compute.
		 * @throws SocketException if it has {@linkplain #end() ended}
		 */
		void take() throws SocketException {
			Turns.this.lock.lock();
			try {
				if (!this.isHeld && !this.hasEnded) {
					(this.hasBegun ? Turns.this.begun : Turns.this.fresh).add(this);
					handOut();
				}
				while (!this.isHeld && !this.hasEnded) {
					this.changed.awaitUninterruptibly();
				}
				this.hasBegun = true;
				if (this.hasEnded) {
					throw new SocketException("Socket closed");
				}
			}
			finally {
				Turns.this.lock.unlock();
			}
		}

		/**
		 * Let another one compute, while this one waits for its peer.
		 */
		void pause() {
			Turns.this.lock.lock();
			try {
				Turns.this.free += this.isHeld ? 1 : 0;
				this.isHeld = false;
				handOut();
			}
			finally {
				Turns.this.lock.unlock();
			}
		}

		/**
		 * Give the place up. Any thread may call this.
		 */
		void end() {
			Turns.this.lock.lock();
			try {
				this.hasEnded = true;
				Turns.this.begun.remove(this);
				Turns.this.fresh.remove(this);
				this.changed.signal();
				pause();
			}
			finally {
				Turns.this.lock.unlock();
			}
		}

	}

}
