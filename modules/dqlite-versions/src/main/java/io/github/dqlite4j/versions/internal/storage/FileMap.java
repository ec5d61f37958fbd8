package io.github.dqlite4j.versions.internal.storage;

import java.nio.ByteBuffer;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

/**
 * A hash table in a {@link ScratchFile}, which keeps the order of its keys and needs no
 * heap for them.
 * <p>
 * Each key has a record with the position of the next one and of its value. A removed key
 * keeps its record without a value. The slots lead from a hash to its record, by linear
 * probing.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
final class FileMap<K, V> extends AbstractMap<K, V> {

	/**
	 * The position of a record, and the hash of its key.
	 */
	private static final int SLOT = Long.BYTES + Integer.BYTES;

	/**
	 * The start of a record: the next one, the position and length of the value, and the
	 * length of the key, which follows.
	 */
	private static final int HEAD = 2 * Long.BYTES + 2 * Integer.BYTES;

	private static final int SLOTS_AT_ONCE = 4096;

	private final ScratchFile file;

	private long capacity = 16;

	private long slots;

	private long usedSlots;

	private long first;

	private long last;

	private int size;

	FileMap(ScratchFile file) {
		this.file = file;
		this.slots = file.reserve(this.capacity * SLOT);
	}

	@Override
	public @Nullable V get(Object key) {
		return value(find(this.file.codec().encode(key)).head());
	}

	@Override
	public @Nullable V put(K key, V value) {
		byte[] name = this.file.codec().encode(key);
		byte[] content = this.file.codec().encode(value);
		Place place = find(name);
		V former = value(place.head());
		if (former != null) {
			long position = this.file.reserve(content.length);
			this.file.write(position, ByteBuffer.wrap(content));
			setValue(Objects.requireNonNull(place.head()), position, content.length);
			return former;
		}
		setSlot(place.slot(), append(name, content), hash(name));
		this.size++;
		if (place.head() == null && ++this.usedSlots > this.capacity / 2) {
			grow();
		}
		return null;
	}

	@Override
	public @Nullable V remove(Object key) {
		Head head = find(this.file.codec().encode(key)).head();
		V former = value(head);
		if (head != null && former != null) {
			setValue(head, 0, 0);
			this.size--;
		}
		return former;
	}

	@Override
	public Set<Entry<K, V>> entrySet() {
		return new AbstractSet<>() {

			@Override
			public Iterator<Entry<K, V>> iterator() {
				return Stream
					.iterate(Optional.ofNullable(head(FileMap.this.first)), Optional::isPresent,
							(at) -> at.map((head) -> head(head.next())))
					.map(Optional::orElseThrow)
					.filter((head) -> head.value() != 0)
					.map(FileMap.this::entry)
					.iterator();
			}

			@Override
			public int size() {
				return FileMap.this.size;
			}

		};
	}

	private Place find(byte[] key) {
		int hash = hash(key);
		for (long slot = hash & (this.capacity - 1);; slot = (slot + 1) & (this.capacity - 1)) {
			ByteBuffer content = this.file.read(this.slots + slot * SLOT, SLOT);
			long record = content.getLong();
			if (record == 0) {
				return new Place(slot, null);
			}
			Head head = (content.getInt() == hash) ? head(record) : null;
			if (head != null && key(head).equals(ByteBuffer.wrap(key))) {
				return new Place(slot, head);
			}
		}
	}

	private static int hash(byte[] key) {
		CRC32C sum = new CRC32C();
		sum.update(key);
		// a checksum alone puts consecutive numbers into runs of slots
		return (int) ((sum.getValue() * 0x9E3779B97F4A7C15L) >>> Integer.SIZE);
	}

	private long append(byte[] key, byte[] value) {
		ByteBuffer bytes = ByteBuffer.allocate(HEAD + key.length + value.length);
		long record = this.file.reserve(bytes.capacity());
		bytes.putLong(0).putLong(record + HEAD + key.length).putInt(value.length).putInt(key.length);
		this.file.write(record, bytes.put(key).put(value));
		if (this.last == 0) {
			this.first = record;
		}
		else {
			this.file.write(this.last, ByteBuffer.allocate(Long.BYTES).putLong(record));
		}
		this.last = record;
		return record;
	}

	private void grow() {
		long former = this.slots;
		long count = this.capacity;
		this.capacity *= 4;
		this.slots = this.file.reserve(this.capacity * SLOT);
		for (long start = 0; start < count; start += SLOTS_AT_ONCE) {
			ByteBuffer some = this.file.read(former + start * SLOT, (int) Math.min(SLOTS_AT_ONCE, count) * SLOT);
			while (some.hasRemaining()) {
				long record = some.getLong();
				int hash = some.getInt();
				if (record != 0) {
					setSlot(freeSlot(hash), record, hash);
				}
			}
		}
	}

	private long freeSlot(int hash) {
		long slot = hash & (this.capacity - 1);
		while (this.file.read(this.slots + slot * SLOT, Long.BYTES).getLong() != 0) {
			slot = (slot + 1) & (this.capacity - 1);
		}
		return slot;
	}

	private void setSlot(long slot, long record, int hash) {
		this.file.write(this.slots + slot * SLOT, ByteBuffer.allocate(SLOT).putLong(record).putInt(hash));
	}

	private void setValue(Head head, long position, int length) {
		this.file.write(head.record() + Long.BYTES,
				ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(position).putInt(length));
	}

	private @Nullable Head head(long record) {
		if (record == 0) {
			return null;
		}
		ByteBuffer bytes = this.file.read(record, HEAD);
		return new Head(record, bytes.getLong(), bytes.getLong(), bytes.getInt(), bytes.getInt());
	}

	private ByteBuffer key(Head head) {
		return this.file.read(head.record() + HEAD, head.keyLength());
	}

	@SuppressWarnings("unchecked")
	private @Nullable V value(@Nullable Head head) {
		return (head == null || head.value() == 0) ? null
				: (V) this.file.codec().decode(this.file.read(head.value(), head.valueLength()));
	}

	@SuppressWarnings("unchecked")
	private Entry<K, V> entry(Head head) {
		return Map.entry((K) Objects.requireNonNull(this.file.codec().decode(key(head))),
				Objects.requireNonNull(value(head)));
	}

	private record Head(long record, long next, long value, int valueLength, int keyLength) {
	}

	/**
	 * The slot of a key, with its record if it has one.
	 */
	private record Place(long slot, @Nullable Head head) {
	}

}
