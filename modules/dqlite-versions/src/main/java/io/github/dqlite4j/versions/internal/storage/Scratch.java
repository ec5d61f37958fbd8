package io.github.dqlite4j.versions.internal.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Room for the rows that a merge works with. Its maps and lists are in the heap until
 * they have taken an eighth of it, and then move to one private temporary file.
 * <p>
 * What is read from them may be a copy, so a caller must not rely on changing it. They
 * throw a {@link ScratchException} if the file fails.
 */
public final class Scratch implements AutoCloseable {

	/**
	 * Keeps everything in the heap. This is for results that the caller gets whole.
	 */
	public static final Scratch HEAP = new Scratch(Long.MAX_VALUE, Path.of(""));

	private static final Logger logger = LoggerFactory.getLogger(Scratch.class);

	private final Path directory;

	private long room;

	private @Nullable ScratchFile file;

	/**
	 * Create an instance, which the caller closes after the last use of its maps.
	 */
	public Scratch() {
		this(Runtime.getRuntime().maxMemory() / 8, Path.of(System.getProperty("java.io.tmpdir")));
	}

	Scratch(long room, Path directory) {
		this.room = room;
		this.directory = directory;
	}

	/**
	 * Return an empty map that keeps the order of its keys. Keys and values are stored
	 * values, numbers, rows, changes, or lists of these.
	 */
	public <K, V> Map<K, V> map() {
		return (this == HEAP) ? new LinkedHashMap<>() : new ScratchMap<>(this);
	}

	/**
	 * Return an empty list that can only grow.
	 */
	public <V> List<V> list() {
		return (this == HEAP) ? new ArrayList<>() : new GrowingList<>(map());
	}

	/**
	 * Count a new entry of a map that is in the heap.
	 * @return the file to which that map has to move, or {@code null} if it can stay
	 */
	@Nullable ScratchFile charge(Object key, Object value) {
		this.room -= Footprint.ofEntry(key, value);
		if (this.room < 0 && this.file == null) {
			try {
				this.file = new ScratchFile(this.directory);
			}
			catch (IOException ex) {
				logger.warn(
						"The changed rows stay in the heap, because no file can be created in {}: {}. "
								+ "Set java.io.tmpdir to a directory that can be written",
						this.directory, ex.toString());
				this.room = Long.MAX_VALUE;
			}
		}
		return this.file;
	}

	@Override
	public void close() {
		if (this.file != null) {
			this.file.close();
		}
	}

	private static final class GrowingList<V> extends AbstractList<V> {

		private final Map<Integer, V> values;

		GrowingList(Map<Integer, V> values) {
			this.values = values;
		}

		@Override
		public boolean add(V value) {
			this.values.put(size(), value);
			return true;
		}

		@Override
		public V get(int index) {
			return Objects.requireNonNull(this.values.get(Objects.checkIndex(index, size())));
		}

		@Override
		public Iterator<V> iterator() {
			return this.values.values().iterator();
		}

		@Override
		public int size() {
			return this.values.size();
		}

	}

}
