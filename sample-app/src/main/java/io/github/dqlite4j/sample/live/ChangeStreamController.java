package io.github.dqlite4j.sample.live;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEventsMissed;
import jakarta.annotation.PreDestroy;

import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Passes each {@link DataChanged} on to the pages of this instance, as a server-sent
 * event.
 */
@RestController
class ChangeStreamController implements SmartLifecycle {

	private static final long NO_TIMEOUT = 0;

	/**
	 * Pings let both sides notice a dead connection, and keep proxies from closing a
	 * quiet one.
	 */
	private static final int PING_SECONDS = 15;

	private final Set<SseEmitter> pages = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean pending = new AtomicBoolean();

	/**
	 * Writes to the pages, so that a slow one does not hold up other listeners of events.
	 */
	private final ScheduledExecutorService sender = new ScheduledThreadPoolExecutor(1,
			(task) -> new Thread(task, "change-stream"), new ThreadPoolExecutor.DiscardPolicy());

	private volatile boolean running;

	ChangeStreamController() {
		this.sender.scheduleWithFixedDelay(() -> this.pages.forEach((page) -> send(page, "ping")), PING_SECONDS,
				PING_SECONDS, TimeUnit.SECONDS);
	}

	@GetMapping("/api/changes")
	SseEmitter subscribe() {
		SseEmitter page = new SseEmitter(NO_TIMEOUT);
		page.onCompletion(() -> this.pages.remove(page));
		this.pages.add(page);
		// for all that has happened while the page was not connected
		send(page, "changed");
		if (!this.running) {
			page.complete();
		}
		return page;
	}

	@EventListener({ DataChanged.class, ClusterEventsMissed.class })
	void tellPages() {
		if (!this.pending.getAndSet(true)) {
			this.sender.execute(() -> {
				this.pending.set(false);
				this.pages.forEach((page) -> send(page, "changed"));
			});
		}
	}

	private void send(SseEmitter page, String message) {
		try {
			page.send(message);
		}
		catch (IOException | IllegalStateException ex) {
			// the tab was closed, or the stream has ended
			this.pages.remove(page);
		}
	}

	@Override
	public void start() {
		this.running = true;
	}

	/**
	 * Ends the streams before the graceful shutdown of the web server, which would wait
	 * for them.
	 */
	@Override
	public void stop() {
		this.running = false;
		this.pages.forEach(SseEmitter::complete);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@PreDestroy
	void close() {
		this.sender.shutdownNow();
	}

}
