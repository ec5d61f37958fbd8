package io.github.dqlite4j.tool.cli;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Shows the progress of long operations on standard error: a line that is updated in
 * place in a terminal, or occasional lines otherwise. Short operations show nothing.
 */
public final class Progress {

	private static final long TERMINAL_INTERVAL = TimeUnit.MILLISECONDS.toNanos(200);

	private static final long LOG_INTERVAL = TimeUnit.SECONDS.toNanos(5);

	private static final String CLEAR = "\r\u001b[K";

	private final PrintWriter err;

	private final boolean terminal;

	private final boolean silent;

	private long lastShown = System.nanoTime();

	private boolean dirty;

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
		long now = System.nanoTime();
		if (this.silent || now - this.lastShown < (this.terminal ? TERMINAL_INTERVAL : LOG_INTERVAL)) {
			return;
		}
		this.lastShown = now;
		String line = (total <= 0) ? String.format(Locale.ROOT, "%s: %,d %s", what, done, unit) : String.format(
				Locale.ROOT, "%s: %,d of %,d %s (%d %%)", what, done, total, unit, Math.min(100, done * 100 / total));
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
	 * Clear the line before other output.
	 */
	public void clear() {
		if (this.dirty) {
			this.err.print(CLEAR);
			this.err.flush();
			this.dirty = false;
		}
	}

}
