package io.github.dqlite4j.spring.internal.events;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Hands events to the listeners on a thread of its own, so that they never delay the
 * poller. Events wait in a bounded queue, also while the application is starting.
 */
public final class EventDispatcher
		implements EventLog.Subscriber, ApplicationListener<ApplicationContextEvent>, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(EventDispatcher.class);

	private static final long MAX_QUEUED_CHARS = 8L << 20;

	private static final int MAX_UNKNOWN_TYPES = 100;

	private final ApplicationContext context;

	private final EventCodec codec;

	private final EventCounts counts;

	private final Function<String, Object> missedEvent;

	private final EventListeners listeners;

	private final BlockingQueue<Queued> queue = new LinkedBlockingQueue<>();

	private final AtomicLong queuedChars = new AtomicLong();

	private final Set<String> unknownTypes = new HashSet<>();

	private final BackgroundTask task = new BackgroundTask("dqlite-event-listeners");

	private boolean subscribed;

	private volatile boolean started;

	private volatile boolean closed;

	/**
	 * Create a dispatcher.
	 * @param missedEvent makes the event that tells listeners why they may have missed
	 * others
	 */
	public EventDispatcher(ApplicationContext context, EventCodec codec, EventCounts counts,
			Function<String, Object> missedEvent) {
		this.missedEvent = missedEvent;
		this.context = context;
		this.codec = codec;
		this.counts = counts;
		this.listeners = new EventListeners(context, (failure) -> {
			counts.failed.increment();
			logger.error("A listener of a cluster event has failed, and does not get that event again", failure);
		});
	}

	/**
	 * Take the events of a log. They are delivered once the context is refreshed.
	 */
	public void subscribeTo(EventLog log) {
		this.subscribed = true;
		log.subscribe(this);
	}

	@Override
	public void entry(String type, String text, boolean own) {
		if (type.startsWith(EventCodec.PREFIX)) {
			if (own) {
				this.counts.published.increment();
			}
			enqueue(type.length() + text.length(), () -> deliver(type, text));
		}
	}

	@Override
	public void missed(String reason) {
		// After a restart of all instances, the first poll has to wait for an election.
		// That is no fault, and the listeners reload as soon as they are ready.
		enqueue(0, noteMissed(this.started ? Level.WARN : Level.INFO, reason));
	}

	private Runnable noteMissed(Level level, String reason) {
		this.counts.missed.increment();
		logger.atLevel(level).log("This instance may have missed cluster events, because {}", reason);
		return () -> this.listeners.deliver(this.missedEvent.apply(reason));
	}

	private void enqueue(int length, Runnable delivery) {
		if (this.closed) {
			return;
		}
		if (this.queuedChars.get() > MAX_QUEUED_CHARS) {
			List<Queued> dropped = new ArrayList<>();
			this.queue.drainTo(dropped);
			dropped.forEach((each) -> this.queuedChars.addAndGet(-each.size()));
			this.queue.add(new Queued(0, noteMissed(Level.WARN, "its listeners are too slow")));
		}
		Queued queued = new Queued(length + EventLog.ENTRY_OVERHEAD, delivery);
		this.queue.add(queued);
		this.queuedChars.addAndGet(queued.size());
	}

	private void deliver(String type, String text) {
		Object event;
		try {
			event = this.codec.decode(type, text);
		}
		catch (RuntimeException ex) {
			this.counts.failed.increment();
			noteMissed(Level.WARN, "it can't read an " + type + ": " + ex.getMessage()).run();
			return;
		}
		if (event != null) {
			this.listeners.deliver(event);
			this.counts.delivered.increment();
		}
		else if (this.unknownTypes.size() < MAX_UNKNOWN_TYPES && this.unknownTypes.add(type)) {
			logger.info("Cluster events of the type {} are skipped, because this instance does not declare it",
					type.substring(EventCodec.PREFIX.length()));
		}
	}

	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		if (event.getApplicationContext() != this.context) {
			return;
		}
		if (event instanceof ContextRefreshedEvent && this.subscribed) {
			this.started = true;
			this.task.thread(this::deliverUntilClosed).start();
		}
		else if (event instanceof ContextClosedEvent) {
			close();
		}
	}

	private void deliverUntilClosed() {
		while (!this.closed) {
			try {
				Queued next = this.queue.take();
				this.queuedChars.addAndGet(-next.size());
				next.delivery().run();
			}
			catch (InterruptedException ex) {
				logger.debug("A listener has left its thread interrupted", ex);
			}
		}
	}

	/**
	 * Neither interrupts a running listener nor waits for it.
	 */
	@Override
	public void close() {
		this.closed = true;
		this.task.close();
		this.queue.add(new Queued(0, this.queue::clear));
	}

	private record Queued(int size, Runnable delivery) {
	}

}
