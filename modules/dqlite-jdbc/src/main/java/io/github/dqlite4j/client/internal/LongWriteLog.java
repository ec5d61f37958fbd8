package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the statement of one connection that keeps other writers waiting: first when they
 * begin to fail, then whenever its time has doubled, and at its end.
 * <p>
 * The thread of the statement is blocked, and can't tell holding the lock from waiting
 * for it. So the watchdog of exchanges looks for a statement that is {@link #due}, and
 * asks the node.
 */
public final class LongWriteLog {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql.lock");

	private static final Duration EARLIEST = Duration.ofSeconds(1);

	private static final Duration LATEST = Duration.ofSeconds(5);

	private final long firstNanos;

	private volatile @Nullable Write running;

	private @Nullable Write longest;

	/**
	 * Create a log.
	 * @param busyTimeout how long other writers are expected to wait
	 */
	public LongWriteLog(Duration busyTimeout) {
		this.firstNanos = (busyTimeout.compareTo(LATEST) > 0) ? LATEST.toNanos()
				: Math.max(EARLIEST.toNanos(), busyTimeout.toNanos());
	}

	/**
	 * Note the start of a statement that has or takes the write lock.
	 * @param sql returns it without its values
	 * @return what to end afterwards, or {@code null} if it is a step of another one
	 */
	public @Nullable Write begin(Supplier<String> sql) {
		if (this.running != null) {
			return null;
		}
		Write write = new Write(sql);
		this.running = write;
		return write;
	}

	/**
	 * Note that the connection lacks the write lock, so that its earlier statements are
	 * not part of the next commit.
	 */
	public void forgetStatements() {
		this.longest = null;
	}

	/**
	 * Note the start of a commit. Its time comes from the earlier statements, so it is
	 * logged with the longest one.
	 * @return as {@link #begin}
	 */
	public @Nullable Write beginCommit() {
		Write write = begin(() -> "COMMIT");
		Write committing = this.running;
		if (committing != null) {
			committing.commits = true;
			committing.longestSql = (this.longest != null) ? this.longest.sql : null;
		}
		forgetStatements();
		return write;
	}

	/**
	 * Return the running statement if it is time to ask the node about it. The caller
	 * must pass on {@linkplain Write#holds the answer}.
	 */
	public @Nullable Write due(long now) {
		Write write = this.running;
		if (write == null || write.asking || now - write.dueAt < 0) {
			return null;
		}
		write.asking = true;
		return write;
	}

	/**
	 * One execution of a statement.
	 */
	public final class Write {

		private final Supplier<String> sql;

		private final long start = System.nanoTime();

		private final Lock lock = new ReentrantLock();

		private volatile long dueAt = this.start + LongWriteLog.this.firstNanos;

		private volatile boolean asking;

		private volatile @Nullable Supplier<String> longestSql;

		private boolean commits;

		private long nanos;

		private long holdsSince;

		private boolean logged;

		private Write(Supplier<String> sql) {
			this.sql = sql;
		}

		/**
		 * Note for how long the connection has held the lock.
		 * @param age that time, or zero if it lacks the lock or the node does not tell
		 */
		public void holds(Duration age) {
			this.lock.lock();
			try {
				long now = System.nanoTime();
				long held = Math.min(age.toNanos(), now - this.start);
				long lacking = LongWriteLog.this.firstNanos - held;
				if (lacking <= 0 && LongWriteLog.this.running == this) {
					logger.warn("A statement has held the write lock for {} s, and other writers wait for it: {}",
							TimeUnit.NANOSECONDS.toSeconds(held), text());
					this.holdsSince = now - held;
					this.logged = true;
				}
				this.dueAt = now + ((lacking <= 0) ? held : lacking);
				this.asking = false;
			}
			finally {
				this.lock.unlock();
			}
		}

		private String text() {
			Supplier<String> other = this.longestSql;
			return this.sql.get()
					+ ((other != null) ? " of a transaction whose longest statement was: " + other.get() : "");
		}

		/**
		 * Note the end of the statement. Its transaction may keep the lock.
		 */
		public void end(boolean succeeded) {
			this.lock.lock();
			try {
				LongWriteLog.this.running = null;
				this.nanos = System.nanoTime() - this.start;
				Write former = LongWriteLog.this.longest;
				if (succeeded && !this.commits && (former == null || former.nanos < this.nanos)) {
					LongWriteLog.this.longest = this;
				}
				if (this.logged) {
					logger.warn("A statement has {} after holding the write lock for {} s: {}",
							succeeded ? "ended" : "failed",
							TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - this.holdsSince), text());
				}
			}
			finally {
				this.lock.unlock();
			}
		}

	}

}
