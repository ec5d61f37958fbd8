package io.github.dqlite4j.tool.cli;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of long operations on standard error: a line that is updated in
 * place in a terminal, or occasional lines otherwise. Short operations show nothing.
 */
public final class Progress {

	private static final long TERMINAL_INTERVAL = TimeUnit.MILLISECONDS.toNanos(200);

	private static final long LOG_INTERVAL = TimeUnit.SECONDS.toNanos(5);

	private static final String CLEAR = "\r\u001b[K";

	private static final ScheduledThreadPoolExecutor CLOCK = new ScheduledThreadPoolExecutor(1, (task) -> {
		Thread thread = new Thread(task, "dqlite-progress");
		thread.setDaemon(true);
		return thread;
	});

	private final ReentrantLock lock = new ReentrantLock();

	private final PrintWriter err;

	private final boolean terminal;

	private final boolean silent;

	private long lastShown = System.nanoTime();

	private boolean dirty;

	/**
	 * The step whose time is shown, if there is one.
	 */
	private @Nullable String step;

	private long stepBegan;

	private @Nullable Future<?> ticks;

	/**
	 * Create a progress display.
	 * @param err the writer
	 * @param silent whether to print nothing
	 */
	public Progress(PrintWriter err, boolean silent) {
		this.err = err;
		this.silent = silent;
		this.terminal = Interaction.isTerminal();
	}

	/**
	 * Show the progress, at most once per interval.
	 * @param what the operation
	 * @param done the completed amount
	 * @param total the total amount; 0 if it is not known
	 * @param unit the unit of both
	 */
	public void show(String what, long done, long total, String unit) {
		this.lock.lock();
		try {
			this.step = null;
			if (isDue()) {
				print((total <= 0) ? String.format(Locale.ROOT, "%s: %,d %s", what, done, unit)
						: String.format(Locale.ROOT, "%s: %,d of %,d %s (%d %%)", what, done, total, unit,
								Math.min(100, done * 100 / total)));
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Show the seconds of a step that tells no amounts, such as one long statement, until
	 * something else is shown. The caller must {@link #clear()} in the end.
	 * @param what the step
	 */
	public void showTime(String what) {
		this.lock.lock();
		try {
			this.step = what;
			this.stepBegan = System.nanoTime();
			if (this.ticks == null && !this.silent) {
				this.ticks = CLOCK.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void tick() {
		this.lock.lock();
		try {
			long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - this.stepBegan);
			if (this.step != null && seconds > 0 && isDue()) {
				print(String.format(Locale.ROOT, "%s: %,d s", this.step, seconds));
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean isDue() {
		return !this.silent && System.nanoTime() - this.lastShown >= (this.terminal ? TERMINAL_INTERVAL : LOG_INTERVAL);
	}

	private void print(String line) {
		this.lastShown = System.nanoTime();
		if (this.terminal) {
			this.err.print(CLEAR + line);
			this.dirty = true;
		}
		else {
			this.err.println(line);
		}
		this.err.flush();
	}

	/**
	 * Clear the line before other output, and stop showing the time of a step.
	 */
	public void clear() {
		this.lock.lock();
		try {
			this.step = null;
			if (this.ticks != null) {
				this.ticks.cancel(false);
				this.ticks = null;
				CLOCK.purge();
			}
			if (this.dirty) {
				this.err.print(CLEAR);
				this.err.flush();
				this.dirty = false;
			}
		}
		finally {
			this.lock.unlock();
		}
	}

}
