package io.github.dqlite4j.jdbc.internal.session;

import java.time.Duration;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.Deadline;

/**
 * How long a connection waits for a response.
 */
final class ReadTimeout {

	private final Setting ofDataSource;

	private volatile Setting current;

	private Setting kept;

	ReadTimeout(ConnectionOptions options) {
		this.ofDataSource = new Setting(options.readTimeout(), options.fixedReadTimeout());
		this.current = this.ofDataSource;
		this.kept = this.ofDataSource;
	}

	Duration time() {
		return this.current.time();
	}

	boolean isFixed() {
		return this.current.isFixed();
	}

	/**
	 * A pool sets its own time while it validates a connection, and then the one that it
	 * has read before. That must bring back the default.
	 */
	void set(Duration time) {
		boolean returns = time.equals(this.ofDataSource.time()) && !time.equals(time());
		this.current = returns ? this.ofDataSource : new Setting(time, true);
	}

	/**
	 * Take the present setting as the one that {@link #reset()} returns to.
	 */
	void keep() {
		this.kept = this.current;
	}

	void reset() {
		this.current = this.kept;
	}

	Deadline ofExchange(Deadline whole, Duration busyTimeout) {
		Setting setting = this.current;
		return whole.forResponse(setting.time(), busyTimeout, !setting.isFixed());
	}

	/**
	 * A timeout.
	 *
	 * @param time the time; zero means for ever
	 * @param isFixed whether the user has set it. The default starts again whenever the
	 * node is seen to work on the request
	 */
	private record Setting(Duration time, boolean isFixed) {

	}

}
