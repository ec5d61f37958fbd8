package io.github.dqlite4j.spring.internal.cache;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The circumstances of one call of an annotated method, or of one use of a cache by hand.
 */
class Caller {

	private final @Nullable Changes changes;

	private final boolean onDefault;

	private final Scope scope;

	private volatile long since;

	private volatile boolean caughtUp;

	private volatile @Nullable Caller outer;

	private volatile boolean displaced;

	Caller(long since, @Nullable Changes changes, boolean onDefault, Scope scope) {
		this.since = onDefault ? since : Invalidations.UNKNOWN;
		this.changes = changes;
		this.onDefault = onDefault;
		this.scope = scope;
	}

	/** The time of {@link Invalidations} that the caller's reads may go back to. */
	final long since() {
		return this.since;
	}

	/** Where its changes wait, or {@code null} if they take effect at once. */
	final @Nullable Changes changes() {
		return this.changes;
	}

	/** Whether it works on the default data, and has selected no branch or commit. */
	final boolean onDefault() {
		return this.onDefault;
	}

	/** Whether no branch can be selected out of its sight, as by a subscriber. */
	boolean isSurelyOnDefault() {
		return this.since != Invalidations.UNKNOWN;
	}

	final Scope scope() {
		return this.scope;
	}

	final boolean mayWrite() {
		return this.scope == Scope.WRITING;
	}

	/** Whether a poll that began after the call has ended. */
	final boolean isCaughtUp() {
		return this.caughtUp;
	}

	final void caughtUp() {
		this.caughtUp = true;
	}

	/** Notes that it has read nothing before a time. */
	final void beginsAt(long time) {
		if (this.since != Invalidations.UNKNOWN) {
			this.since = time;
		}
	}

	/** Notes that the method of another call has made this one. */
	final void runsIn(Caller call) {
		this.outer = call;
		if (call.displaced) {
			displace();
		}
	}

	/**
	 * Notes that a method runs away from the thread of its call, and may miss a
	 * thread-local. So neither this call stores a value, nor those around or inside it.
	 */
	final void displace() {
		for (Caller call = this; call != null; call = call.outer) {
			call.displaced = true;
			call.since = Invalidations.UNKNOWN;
		}
	}

	final boolean isDisplaced() {
		return this.displaced;
	}

	/** Whether it takes a value that may be stale, and checks that before it uses it. */
	boolean checksLater() {
		return false;
	}

	/** Notes that a key is looked up. */
	void asks(Stamps stamps, Object key) {
	}

	/** Notes that it gets a value that was current at a time. */
	void gets(String cache, Object key, long time) {
	}

	/**
	 * Notes that it may get a value of the main branch from an {@link UncoveredCache}.
	 */
	void readsUncovered() {
	}

	/** Notes an eviction. */
	void evicts(Slots slots) {
	}

	/** The callers to which a put or an eviction belongs now. */
	List<Caller> owners() {
		return List.of(this);
	}

	/** What the caller is part of. */
	enum Scope {

		/** Nothing: it has read no data before the call. */
		CALL,

		/** A read-only transaction, or a request with an open entity manager. */
		READING,

		/** A transaction that may write, which must never get a stale value. */
		WRITING

	}

}
