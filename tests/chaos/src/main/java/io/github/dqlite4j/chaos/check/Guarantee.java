package io.github.dqlite4j.chaos.check;

import org.jspecify.annotations.Nullable;

/**
 * Which errors an operation is spared while a majority returns in time. None is ever in
 * doubt, and the only error is 40001.
 */
public enum Guarantee {

	/**
	 * An auto-commit write, or a transaction on rows of its own, survives one failure.
	 */
	OWN_ROWS,

	/** A transaction on shared rows, or with an explicit lock, may fail in any outage. */
	SHARED_ROWS;

	/**
	 * Check an error.
	 * @param state its SQLState
	 * @param outage what has failed during the operation
	 * @return the anomaly, or {@code null} if the error is allowed
	 */
	public @Nullable Anomaly check(@Nullable String state, Outage outage) {
		if ("08007".equals(state)) {
			return Anomaly.IN_DOUBT;
		}
		boolean mayFail = switch (this) {

			case OWN_ROWS -> !outage.isSingle();
			case SHARED_ROWS -> true;
		};
		return (mayFail && "40001".equals(state)) ? null : Anomaly.NOTICED_FAILOVER;
	}

}
