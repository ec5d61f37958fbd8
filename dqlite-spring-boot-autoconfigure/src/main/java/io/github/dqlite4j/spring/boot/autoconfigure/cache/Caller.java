package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import org.jspecify.annotations.Nullable;

/**
 * The circumstances in which a cache is used.
 *
 * @param since the time of {@link Invalidations} that the caller's reads may go back to
 * @param changes where its changes wait, or {@code null} if they take effect at once
 * @param onDefault whether it works on the default data, and has selected no branch or
 * commit
 */
record Caller(long since, @Nullable Changes changes, boolean onDefault) {

	Caller {
		since = onDefault ? since : Invalidations.UNKNOWN;
	}

}
