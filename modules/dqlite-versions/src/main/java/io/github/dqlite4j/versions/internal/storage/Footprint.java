package io.github.dqlite4j.versions.internal.storage;

import java.util.Collection;
import java.util.Map;

import io.github.dqlite4j.versions.RowChange;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that rows take, and rather too little than too much.
 */
public final class Footprint {

	private static final int OBJECT = 16;

	private static final int ENTRY = 40;

	private Footprint() {
	}

	static long ofEntry(Object key, Object value) {
		return ENTRY + of(key) + of(value);
	}

	/**
	 * Return the bytes of a stored value, a row, a change, or a collection of these.
	 */
	public static long of(@Nullable Object value) {
		if (value instanceof String text) {
			return 2 * OBJECT + text.length();
		}
		if (value instanceof byte[] bytes) {
			return OBJECT + bytes.length;
		}
		if (value instanceof RowChange change) {
			return OBJECT + of(change.from()) + of(change.to());
		}
		if (value instanceof Map.Entry<?, ?> entry) {
			return of(entry.getValue());
		}
		if (value instanceof Map<?, ?> row) {
			return of(row.entrySet());
		}
		if (value instanceof Collection<?> values) {
			long sum = 2 * OBJECT;
			for (Object each : values) {
				sum += Integer.BYTES + of(each);
			}
			return sum;
		}
		if (value instanceof Sized sized) {
			return sized.footprint();
		}
		return (value != null) ? OBJECT : 0;
	}

	/**
	 * Something else that holds rows.
	 */
	public interface Sized {

		/**
		 * Return the bytes of its rows.
		 */
		long footprint();

	}

}
