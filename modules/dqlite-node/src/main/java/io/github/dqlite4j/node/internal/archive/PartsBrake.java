package io.github.dqlite4j.node.internal.archive;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Has the leader hold back the parts of large transactions, which it commits faster than
 * most stores take them. Other commits go on. Thread-safe.
 */
final class PartsBrake {

	private final Consumer<Boolean> engine;

	private final ReentrantLock lock = new ReentrantLock();

	private boolean holds;

	private boolean hasEnded;

	PartsBrake(Consumer<Boolean> engine) {
		this.engine = engine;
	}

	void set(boolean isWanted) {
		this.lock.lock();
		try {
			if (this.holds != (isWanted && !this.hasEnded)) {
				this.holds = !this.holds;
				this.engine.accept(this.holds);
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Release the parts for good.
	 */
	void end() {
		this.lock.lock();
		try {
			this.hasEnded = true;
			set(false);
		}
		finally {
			this.lock.unlock();
		}
	}

}
