package io.github.dqlite4j.versions.internal.storage;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Cuts rows into parts that fit a statement and the heap. It reads one part at a time.
 *
 * @param <T> the type of the rows
 */
public final class Parts<T> implements Iterator<List<T>> {

	private static final int ROWS = 3000;

	private static final int BYTES = 2 << 20;

	private final Iterator<? extends T> rows;

	private final int most;

	private Parts(Iterator<? extends T> rows, int most) {
		this.rows = rows;
		this.most = most;
	}

	/**
	 * Return the parts of some rows, in their order.
	 */
	public static <T> Iterable<List<T>> of(Iterable<? extends T> rows) {
		return of(rows, ROWS);
	}

	/**
	 * Return parts with at most so many rows, but at least one.
	 */
	public static <T> Iterable<List<T>> of(Iterable<? extends T> rows, int most) {
		return () -> new Parts<>(rows.iterator(), Math.min(most, ROWS));
	}

	@Override
	public boolean hasNext() {
		return this.rows.hasNext();
	}

	@Override
	public List<T> next() {
		List<T> part = new ArrayList<>();
		long bytes = 0;
		do {
			T row = this.rows.next();
			part.add(row);
			bytes += Footprint.of(row);
		}
		while (part.size() < this.most && bytes < BYTES && this.rows.hasNext());
		return part;
	}

}
