package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.Collection;

import org.jspecify.annotations.Nullable;

/**
 * Stands for a value that could not be converted. It only stops a merge if it would be in
 * the result: the side that has changed the type may have corrected or deleted its row
 * first. It equals only itself.
 */
final class Unknown {

	private final @Nullable Object former;

	private final SQLException reason;

	Unknown(@Nullable Object former, SQLException reason) {
		this.former = former;
		this.reason = reason;
	}

	/**
	 * Return the value before the conversion.
	 */
	@Nullable Object former() {
		return this.former;
	}

	SQLException reason() {
		return this.reason;
	}

	/**
	 * Return the first of some values that is unknown, or {@code null}.
	 */
	static @Nullable Unknown among(Collection<? extends @Nullable Object> values) {
		for (Object value : values) {
			if (value instanceof Unknown unknown) {
				return unknown;
			}
		}
		return null;
	}

}
