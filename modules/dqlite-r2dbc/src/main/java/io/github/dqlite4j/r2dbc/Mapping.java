package io.github.dqlite4j.r2dbc;

import io.r2dbc.spi.Result;
import org.jspecify.annotations.Nullable;

/**
 * Maps the segments of a result.
 *
 * @param <T> the type of the mapped values
 */
@FunctionalInterface
interface Mapping<T> {

	/**
	 * Return the value of a segment, or {@code null} to skip it.
	 */
	@Nullable T apply(Result.Segment segment);

}
