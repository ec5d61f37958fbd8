package io.github.dqlite4j.jdbc.internal.session;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The write transactions of the connections to one URL, by their threads.
 *
 * @param <T> the class of a transaction
 */
public final class Writers<T> {

	/**
	 * How many transactions of a thread have a permit or are aside, for all URLs.
	 */
	private static final Map<Thread, Integer> holders = new ConcurrentHashMap<>();

	/**
	 * How many transactions of a thread write with row locks, for all URLs.
	 */
	private static final Map<Thread, Integer> rowHolders = new ConcurrentHashMap<>();

	/**
	 * Those transactions.
	 */
	private static final Set<Object> withRows = ConcurrentHashMap.newKeySet();

	private final Map<Thread, T> permitted = new ConcurrentHashMap<>();

	private final Map<Thread, List<T>> suspended = new ConcurrentHashMap<>();

	private final Map<Thread, List<T>> parkable = new ConcurrentHashMap<>();

	/**
	 * Return whether writers of any database may be waiting for a transaction of a
	 * thread.
	 */
	public static boolean holdsLock(Thread thread) {
		return holdsWhole(thread) || rowHolders.containsKey(thread);
	}

	/**
	 * Return whether all writers of a database may be waiting for it.
	 */
	public static boolean holdsWhole(Thread thread) {
		return holders.containsKey(thread);
	}

	/**
	 * Return a condition that holds when all transactions have ended that write with row
	 * locks now.
	 */
	public static BooleanSupplier endOfRowHolders() {
		List<Object> open = List.copyOf(withRows);
		return () -> open.stream().noneMatch(withRows::contains);
	}

	/**
	 * Count a thread as a holder, until the returned action first runs.
	 */
	private static Runnable hold(Map<Thread, Integer> counts, Thread thread, Runnable ending) {
		counts.merge(thread, 1, Integer::sum);
		AtomicBoolean ended = new AtomicBoolean();
		return () -> {
			ending.run();
			if (!ended.getAndSet(true)) {
				counts.computeIfPresent(thread, (key, count) -> (count > 1) ? count - 1 : null);
			}
		};
	}

	/**
	 * Return the transaction of the current thread that has the write permit.
	 */
	public @Nullable T permitted() {
		return this.permitted.get(Thread.currentThread());
	}

	/**
	 * Return the transactions of the current thread that are aside, outermost first.
	 */
	public List<T> suspended() {
		return this.suspended.isEmpty() ? List.of() : this.suspended.getOrDefault(Thread.currentThread(), List.of());
	}

	/**
	 * Note that a transaction of the current thread has the write permit.
	 * @return what ends that, on any thread
	 */
	public Runnable permit(T transaction) {
		Thread thread = Thread.currentThread();
		this.permitted.put(thread, transaction);
		return hold(holders, thread, () -> this.permitted.remove(thread, transaction));
	}

	/**
	 * Note that a transaction of the current thread is aside.
	 * @return what ends that, on any thread
	 */
	public Runnable suspend(T transaction) {
		Thread thread = Thread.currentThread();
		return hold(holders, thread, add(this.suspended, thread, transaction));
	}

	/**
	 * Return the transactions of the current thread that the node can park, outermost
	 * first.
	 */
	public List<T> parkable() {
		return this.parkable.isEmpty() ? List.of() : this.parkable.getOrDefault(Thread.currentThread(), List.of());
	}

	/**
	 * Note that a transaction of the current thread writes with row locks.
	 * @return what ends that, on any thread
	 */
	public Runnable permitParkable(T transaction) {
		Thread thread = Thread.currentThread();
		Runnable removal = add(this.parkable, thread, transaction);
		withRows.add(removal);
		return hold(rowHolders, thread, () -> {
			removal.run();
			withRows.remove(removal);
		});
	}

	/**
	 * Note that such a transaction has got the whole database.
	 * @return what ends that, on any thread
	 */
	public static Runnable holdWhole() {
		return hold(holders, Thread.currentThread(), () -> {
		});
	}

	private Runnable add(Map<Thread, List<T>> lists, Thread thread, T transaction) {
		lists.merge(thread, List.of(transaction), (ones, one) -> Stream.concat(ones.stream(), one.stream()).toList());
		return () -> lists.computeIfPresent(thread, (key, ones) -> {
			List<T> others = ones.stream().filter((one) -> one != transaction).toList();
			return others.isEmpty() ? null : others;
		});
	}

}
