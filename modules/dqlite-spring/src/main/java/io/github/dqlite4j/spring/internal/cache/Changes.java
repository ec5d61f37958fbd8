package io.github.dqlite4j.spring.internal.cache;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a transaction, or a call outside of one, has done to caches. Only that caller sees
 * it until the end. Futures may add to it from other threads, also too late.
 */
final class Changes {

	private static final Logger logger = LoggerFactory.getLogger(Changes.class);

	private static final int MAX_VALUES = 10_000;

	private final ReentrantLock lock = new ReentrantLock();

	private final Set<Integer> changed = new HashSet<>();

	private final Set<Slots> unsent = new HashSet<>();

	private final Set<Slots> sent = new HashSet<>();

	private final Set<Integer> shared = new HashSet<>();

	private final Map<Integer, Value> values = new HashMap<>();

	private final Invalidations invalidations;

	private volatile boolean uncommitted;

	private volatile boolean empty = true;

	private volatile boolean ended;

	/**
	 * Begins with no changes.
	 * @param writing whether loads may read what is not committed
	 */
	Changes(Invalidations invalidations, boolean writing) {
		this.invalidations = invalidations;
		this.uncommitted = writing;
	}

	boolean mayReadUncommitted() {
		return this.uncommitted;
	}

	boolean isEmpty() {
		return this.empty;
	}

	/** Adds a put, or an eviction if there is no value. Returns false after the end. */
	boolean change(Slots slots, @Nullable Value value) {
		return locked(() -> {
			if (this.ended) {
				return false;
			}
			this.empty = false;
			this.changed.add(slots.key());
			this.unsent.add(slots);
			this.values.remove(slots.key());
			if (slots.key() == slots.cache()) {
				this.values.values()
					.removeIf((kept) -> slots.key() == Slots.ALL || kept.slots().cache() == slots.cache());
			}
			if (value != null) {
				keep(value);
			}
			return true;
		});
	}

	/**
	 * Keeps a loaded value until the commit, unless the write of its key may be yet to
	 * come.
	 */
	void fill(Value value) {
		locked(() -> !this.ended && !hasChanged(value.slots()) && keep(value));
	}

	/**
	 * Notes that others get a loaded value before the commit. A rollback evicts it, since
	 * it may be an entity with changes that were never flushed.
	 * @return false if it is too late for that
	 */
	boolean share(Slots slots) {
		return locked(() -> {
			if (this.uncommitted) {
				this.shared.add(slots.key());
			}
			return !this.ended || !this.uncommitted;
		});
	}

	private boolean keep(Value value) {
		this.empty = false;
		return this.values.size() < MAX_VALUES && this.values.put(value.slots().key(), value) == null;
	}

	boolean hasChanged(Slots slots) {
		return !this.empty && locked(() -> this.changed.contains(slots.key()) || this.changed.contains(slots.cache())
				|| this.changed.contains(Slots.ALL));
	}

	Optional<Value> find(Stamps stamps, Object key, Slots slots) {
		return locked(() -> Optional.ofNullable(this.values.get(slots.key())))
			.filter((value) -> value.stamps() == stamps && value.key().equals(key) && isCurrent(value));
	}

	private boolean isCurrent(Value value) {
		return this.invalidations.isCurrent(value.slots(), value.since());
	}

	void dropValues() {
		locked(() -> this.values.values().removeIf((value) -> true));
	}

	Set<Slots> unsent() {
		return locked(() -> Set.copyOf(this.unsent));
	}

	void markSent(Set<Slots> slots) {
		locked(() -> this.unsent.removeAll(slots) && this.sent.addAll(slots));
	}

	/**
	 * Applies the changes to this instance, once. A value is stored only if nobody else
	 * has invalidated its key since it was computed: of two concurrent puts, neither
	 * knows which is the newer one.
	 */
	void end(boolean committed) {
		locked(() -> {
			this.ended = true;
			this.uncommitted &= !committed;
			if (this.uncommitted && !this.shared.isEmpty()) {
				this.invalidations.invalidate(this.shared);
			}
			if (!this.empty) {
				if (!committed) {
					// the outcome may be unknown, or an inner transaction may have made
					// the change
					this.unsent.addAll(this.sent);
				}
				long time = this.invalidations.invalidate(this.changed,
						() -> this.values.values().removeIf((value) -> !committed || !isCurrent(value)));
				this.values.values().forEach((value) -> store(value, time));
				this.values.clear();
				this.changed.clear();
				this.empty = true;
			}
			return true;
		});
	}

	private static void store(Value value, long time) {
		try {
			value.stamps().put(value.store(), value.key(), value.value(), value.slots(), time);
		}
		catch (RuntimeException ex) {
			// an exception would make a commit look as if it had failed
			logger.warn("The cache {} has refused a value", value.store().cache().getName(), ex);
		}
	}

	private <T> T locked(Supplier<T> work) {
		this.lock.lock();
		try {
			return work.get();
		}
		finally {
			this.lock.unlock();
		}
	}

	record Value(Stamps stamps, Store store, Object key, @Nullable Object value, Slots slots, long since) {
	}

}
