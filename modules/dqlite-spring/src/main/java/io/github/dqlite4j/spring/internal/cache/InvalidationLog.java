package io.github.dqlite4j.spring.internal.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.session.Writers;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;

/**
 * Sends and receives invalidations. An entry such as {@code 17 4711 66000} has a number
 * by which its sender knows it, and then the {@link Slots}.
 */
public final class InvalidationLog implements EventLog.Subscriber, AutoCloseable {

	public static final String TYPE = "cache";

	private static final Logger logger = LoggerFactory.getLogger(InvalidationLog.class);

	private static final Set<Integer> EVERYTHING = Set.of(Slots.ALL);

	/** In place of a number, it makes an entry invalidate on its own instance too. */
	private static final String UNNUMBERED = "-";

	private static final int MAX_WAITING = 10_000;

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

	private static final Duration SHUTDOWN_PATIENCE = Duration.ofSeconds(3);

	private final AtomicLong numbers = new AtomicLong();

	/**
	 * Own entries must not invalidate the values of their puts. Forgetting one costs a
	 * miss.
	 */
	private final Map<String, Changes> sent = new ConcurrentHashMap<>();

	private final Set<Integer> backlog = ConcurrentHashMap.newKeySet();

	/**
	 * An eviction may be meant for a transaction of another thread. With row locks, it
	 * overtakes that commit, so it is sent again when its condition holds.
	 */
	private final Map<Integer, BooleanSupplier> repeats = new ConcurrentHashMap<>();

	private final AtomicBoolean warnedOfDelay = new AtomicBoolean();

	private final BackgroundTask task = new BackgroundTask("dqlite-cache-sender");

	private final EventLog log;

	private final Invalidations invalidations;

	private final AwaitedWrites writes;

	private volatile Thread sender = this.task.thread(this::sendBacklog);

	private volatile @Nullable Deadline pause;

	private volatile boolean sentAll;

	private volatile @Nullable Runnable afterRewrite;

	private boolean started;

	/**
	 * Create the connection between the event log and the invalidations of this instance.
	 */
	public InvalidationLog(EventLog log, Invalidations invalidations) {
		this.log = log;
		this.invalidations = invalidations;
		this.writes = new AwaitedWrites(log, this.task);
	}

	/**
	 * Begins to read the event log. Until then, caches cost no table, thread or
	 * connection.
	 * @param afterRewrite runs on a thread of its own after a merge, reset or revert
	 */
	void open(Runnable afterRewrite) {
		this.afterRewrite = afterRewrite;
		this.log.subscribeFirst(this);
	}

	/** A reader changes no data, so its evictions concern no other instance. */
	boolean canSend() {
		return this.log.isActive() && !this.log.isReader();
	}

	/** Whether a caller may take a value without a poll of its own. */
	boolean mayTrustLastPoll(Caller caller) {
		return (allowsStaleness(caller) && this.invalidations.isInTouch()) || !this.log.isActive();
	}

	private boolean allowsStaleness(Caller caller) {
		return this.invalidations.allowsStaleness() && !caller.mayWrite();
	}

	/**
	 * Receives the invalidations of all finished commits, unless the caller is one that
	 * never waits for that.
	 * @see EventLog#catchUp()
	 */
	CompletableFuture<Boolean> catchUp(Caller caller) {
		return allowsStaleness(caller) ? CompletableFuture.completedFuture(false) : this.log.catchUp();
	}

	String entryFor(Changes changes, Set<Integer> slots) {
		if (this.sent.size() > MAX_WAITING) {
			this.sent.clear();
		}
		String number = Long.toString(this.numbers.incrementAndGet());
		this.sent.put(number, changes);
		return text(number, slots);
	}

	private static String text(String number, Set<Integer> slots) {
		return ((slots.size() > MAX_WAITING) ? EVERYTHING : slots).stream()
			.map(String::valueOf)
			.collect(Collectors.joining(" ", number + " ", ""));
	}

	/**
	 * Appends to the thread's transaction if that can hold it. A failure is the
	 * transaction's.
	 */
	void sendInTransaction(Changes changes) {
		Set<Slots> unsent = changes.unsent();
		if (!unsent.isEmpty() && canSend()
				&& this.log.tryAppendInTransaction(TYPE, entryFor(changes, Slots.numbers(unsent)))) {
			changes.markSent(unsent);
		}
	}

	/**
	 * Sends what is left at the end of a transaction. Nobody waits for that of a
	 * rollback.
	 * @param commitTried whether it got as far as its commit. If that has failed, it may
	 * have taken effect, or still do so, even if Spring reports a rollback
	 */
	void sendAfter(Changes changes, boolean committed, boolean commitTried) {
		if (committed || commitTried) {
			sendRest(changes, committed);
		}
		else {
			this.backlog.addAll(takeUnsent(changes));
		}
	}

	/**
	 * Sends what no transaction has carried, and returns when it is committed or
	 * announced as pending.
	 * @param patient whether this thread may wait for the write lock. If not, it may be
	 * part of a transaction that is yet to commit
	 * @throws IllegalStateException if both have failed. It is no
	 * {@link DataAccessException}, after which a caller might repeat its committed work
	 */
	void sendRest(Changes changes, boolean patient) {
		Set<Integer> slots = takeUnsent(changes);
		if (slots.isEmpty() || !canSend()) {
			this.backlog.addAll(slots);
			return;
		}
		BooleanSupplier othersHaveEnded = Writers.endOfRowHolders();
		if (!othersHaveEnded.getAsBoolean()) {
			slots.forEach((slot) -> this.repeats.put(slot, othersHaveEnded));
		}
		CompletableFuture<Boolean> told = new CompletableFuture<>();
		Runnable write = () -> {
			if (sendAlone(patient ? entryFor(changes, slots) : text(UNNUMBERED, slots), slots)) {
				told.complete(true);
			}
		};
		if (!this.writes.run(write, patient)) {
			this.backlog.addAll(slots);
		}
		if (!told.isDone()) {
			await(told.applyToEither(this.log.announcePending(), Function.identity()));
		}
	}

	private static Set<Integer> takeUnsent(Changes changes) {
		Set<Slots> unsent = changes.unsent();
		if (unsent.isEmpty()) {
			return Set.of();
		}
		changes.markSent(unsent);
		return Slots.numbers(unsent);
	}

	/** The announcement has a deadline, which ends this wait. An interrupt does not. */
	private void await(CompletableFuture<Boolean> told) {
		try {
			if (!told.join() && !this.warnedOfDelay.getAndSet(true)) {
				logger.warn(
						"The other instances were not told of a change to a cache before its call returned, and may serve old values until they are. Evict in the transaction of the change.");
			}
		}
		catch (CompletionException ex) {
			throw new IllegalStateException(
					"The other instances were not told of a change to a cache, and may serve old values until a further attempt succeeds."
							+ " This instance keeps trying. Don't repeat writes that have been committed. The cause: "
							+ ex.getCause(),
					ex.getCause());
		}
	}

	private boolean sendAlone(String entry, Set<Integer> slots) {
		try {
			this.log.appendAlone(TYPE, entry);
			this.pause = null;
			return true;
		}
		catch (RuntimeException ex) {
			if (this.pause == null) {
				logger.warn(
						"The other instances were not told of a change to a cache, and may serve old values until a further attempt succeeds: {}",
						ex.getMessage());
			}
			this.pause = Deadline.after(PAUSE_AFTER_FAILURE);
			this.backlog.addAll(slots);
			return false;
		}
	}

	private void sendBacklog() {
		Set<Integer> slots = Set.copyOf(this.backlog);
		slots.forEach(this.backlog::remove);
		if (!slots.isEmpty() && canSend()) {
			sendAlone(text(UNNUMBERED, slots), slots);
		}
	}

	@Override
	public void entry(String type, String text, boolean own) {
		if (type.equals(TYPE)) {
			List<String> words = List.of(text.split(" ", -1));
			Changes changes = own ? this.sent.remove(words.get(0)) : null;
			if (changes != null) {
				changes.end(true);
			}
			else {
				this.invalidations.invalidate(words.stream().skip(1).map(InvalidationLog::slot).toList());
			}
		}
		else if (type.equals(EventTable.DATA_REWRITTEN)) {
			this.invalidations.invalidate(EVERYTHING);
			this.task.thread(Objects.requireNonNull(this.afterRewrite)).start();
		}
		else {
			// the listeners of an event must not get a value that its transaction evicts
			// in a later entry
			this.invalidations.fallBehind();
		}
	}

	/** What a later release may send in another form clears everything. */
	private static int slot(String word) {
		try {
			int slot = Integer.parseInt(word);
			return (slot >= 0 && slot < Slots.ALL) ? slot : Slots.ALL;
		}
		catch (NumberFormatException ex) {
			return Slots.ALL;
		}
	}

	@Override
	public void missed(String reason) {
		this.invalidations.invalidate(EVERYTHING);
		logger.info("The caches of this instance were cleared. It may have missed invalidations, because {}", reason);
	}

	@Override
	public boolean watchesInstances() {
		return true;
	}

	/**
	 * It may have died between a commit and its eviction. The entry is for instances that
	 * can't watch: readers, and those of earlier releases.
	 */
	@Override
	public void instanceLost() {
		this.invalidations.invalidate(EVERYTHING);
		this.backlog.add(Slots.ALL);
		logger.info("The caches were cleared, because an instance or the leader was lost");
	}

	@Override
	public void caughtUp(long nanoTime) {
		if (!this.started) {
			this.started = true;
			this.invalidations.invalidate(EVERYTHING);
		}
		this.invalidations.caughtUp(nanoTime);
		this.repeats.forEach((slot, isDue) -> {
			if (isDue.getAsBoolean() && this.repeats.remove(slot, isDue)) {
				this.backlog.add(slot);
			}
		});
		// in this order, because a sender that fails puts its slots back
		this.log.endPendingIf(() -> !this.sender.isAlive() && this.backlog.isEmpty());
		Deadline next = this.pause;
		if (!this.backlog.isEmpty() && !this.sender.isAlive() && (next == null || next.isOver())) {
			Thread thread = this.task.thread(this::sendBacklog);
			this.sender = thread;
			thread.start();
		}
	}

	@Override
	public void close() {
		this.task.close();
		if (this.afterRewrite == null || !this.log.isActive()) {
			return;
		}
		Thread last = this.task.thread(this::sendLast);
		try {
			this.sender.join(SHUTDOWN_PATIENCE.toMillis());
			last.start();
			last.join(SHUTDOWN_PATIENCE.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (!this.sentAll) {
			logger.warn(
					"This instance stops before it could tell the others of a change to a cache. With the bundled engine, they notice its end and clear their caches. Otherwise restart them.");
		}
		this.writes.close();
		this.sender.interrupt();
		last.interrupt();
	}

	private void sendLast() {
		this.backlog.addAll(this.repeats.keySet());
		sendBacklog();
		this.sentAll = !this.sender.isAlive() && this.backlog.isEmpty() && this.writes.areDone();
		try {
			if (this.sentAll) {
				this.log.announceStop();
			}
		}
		catch (DataAccessException ex) {
			logger.debug("The other instances will take this one for lost, and clear their caches", ex);
		}
	}

}
