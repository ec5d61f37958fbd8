package io.github.dqlite4j.versions.internal.storage;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A map that moves from the heap to the file of its {@link Scratch} when that has no room
 * left.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
final class ScratchMap<K, V> extends AbstractMap<K, V> {

	private final Scratch scratch;

	private Map<K, V> entries = new LinkedHashMap<>();

	ScratchMap(Scratch scratch) {
		this.scratch = scratch;
	}

	@Override
	public @Nullable V put(K key, V value) {
		ScratchFile file = (this.entries instanceof FileMap) ? null : this.scratch.charge(key, value);
		if (file != null) {
			Map<K, V> moved = new FileMap<>(file);
			moved.putAll(this.entries);
			this.entries = moved;
		}
		return this.entries.put(key, value);
	}

	@Override
	public @Nullable V get(Object key) {
		return this.entries.get(key);
	}

	@Override
	public boolean containsKey(Object key) {
		return get(key) != null;
	}

	@Override
	public @Nullable V remove(Object key) {
		return this.entries.remove(key);
	}

	@Override
	public void clear() {
		this.entries = new LinkedHashMap<>();
	}

	@Override
	public Set<Entry<K, V>> entrySet() {
		// what the file can't do must not work in the heap either
		return Collections.unmodifiableMap(this.entries).entrySet();
	}

}
