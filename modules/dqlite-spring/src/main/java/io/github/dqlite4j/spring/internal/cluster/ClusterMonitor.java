package io.github.dqlite4j.spring.internal.cluster;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.ClusterCondition;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.leader.internal.KeptConnections;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.LeaderChanged;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.MembershipChanged;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.QuorumLost;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.QuorumRegained;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Watches the cluster and publishes a {@link ClusterChange} for each change. A new leader
 * is noticed as soon as a connection of the application finds it, other changes within
 * the interval. Listeners run on the monitor's thread.
 * <p>
 * The monitor stops before the web server, so that it does not report the application's
 * own shutdown.
 */
public final class ClusterMonitor implements SmartLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMonitor.class);

	private static final String THREAD = "dqlite-cluster-monitor";

	private static final Duration CONNECTION_LIFETIME = Duration.ofSeconds(30);

	private final ObjectProvider<ClusterObserver> observer;

	private final Consumer<ClusterChange> publisher;

	private final BooleanSupplier wanted;

	private final Duration interval;

	private final Consumer<NodeAddress> leaderListener = this::leaderFound;

	private final List<Consumer<ProbeResult>> probeListeners = new CopyOnWriteArrayList<>();

	private final AtomicLong leaderChanges = new AtomicLong();

	private volatile BackgroundTask task = new BackgroundTask(THREAD);

	private volatile KeptConnections connections = new KeptConnections(CONNECTION_LIFETIME);

	private volatile @Nullable ScheduledExecutorService executor;

	private volatile @Nullable ClusterView view;

	private volatile @Nullable MemberProbe probe;

	/**
	 * Create a monitor.
	 * @param observer sends the requests to the cluster; resolved when the monitor starts
	 * @param publisher publishes the events
	 * @param wanted whether the application uses the cluster; evaluated when the monitor
	 * starts
	 * @param interval the time between two checks; zero or less disables them
	 */
	public ClusterMonitor(ObjectProvider<ClusterObserver> observer, Consumer<ClusterChange> publisher,
			BooleanSupplier wanted, Duration interval) {
		this.observer = observer;
		this.publisher = publisher;
		this.wanted = wanted;
		this.interval = interval;
	}

	@Override
	public void start() {
		if (isRunning() || this.interval.isZero() || this.interval.isNegative() || !this.wanted.getAsBoolean()) {
			return;
		}
		this.connections = new KeptConnections(CONNECTION_LIFETIME);
		ClusterObserver cluster = this.observer.getObject().keeping(this.connections);
		this.view = ClusterView.unknown(cluster.options().database().value());
		ScheduledExecutorService started = Executors.newSingleThreadScheduledExecutor((task) -> {
			Thread thread = new Thread(task, THREAD);
			thread.setDaemon(true);
			return thread;
		});
		MemberProbe members = new MemberProbe(cluster,
				(result) -> this.probeListeners.forEach((listener) -> listener.accept(result)));
		this.probe = members;
		this.task = new BackgroundTask(THREAD);
		this.executor = started;
		cluster.addLeaderListener(this.leaderListener);
		started.scheduleWithFixedDelay(this.task.scheduled(() -> guarded(() -> look(cluster))), 0,
				this.interval.toMillis(), TimeUnit.MILLISECONDS);
		started.scheduleWithFixedDelay(this.task.scheduled(() -> members.ask(current().members())), 0,
				this.interval.toMillis(), TimeUnit.MILLISECONDS);
	}

	/**
	 * Called by the thread that found the leader, so it must not block.
	 */
	private void leaderFound(NodeAddress leader) {
		ScheduledExecutorService running = this.executor;
		if (running != null) {
			try {
				running.execute(() -> guarded(() -> take(current().ledBy(leader, Instant.now()))));
			}
			catch (RejectedExecutionException ex) {
				logger.debug("The cluster monitor has stopped", ex);
			}
		}
	}

	private void look(ClusterObserver cluster) {
		try {
			take(current().ledBy(cluster.leader(cluster.patience()), Instant.now()));
			take(current().consistingOf(cluster.members()));
		}
		catch (EngineException ex) {
			logger.debug("The leader did not return the members", ex);
		}
		catch (IOException ex) {
			if (!Thread.currentThread().isInterrupted()) {
				missed(cluster, ex);
			}
		}
	}

	/**
	 * The leader may have changed while it was asked for the members. The quorum is lost
	 * only if no leader is found.
	 */
	private void missed(ClusterObserver cluster, IOException failure) {
		try {
			take(current().ledBy(cluster.leader(cluster.patience()), Instant.now()));
		}
		catch (IOException ex) {
			if (!Thread.currentThread().isInterrupted()) {
				ex.addSuppressed(failure);
				take(current().withoutLeader(String.valueOf(ex.getMessage()), Instant.now()));
			}
		}
	}

	private void take(ClusterView.Step step) {
		this.view = step.view();
		for (ClusterChange event : step.events()) {
			if (event instanceof LeaderChanged) {
				this.leaderChanges.incrementAndGet();
			}
			log(event);
			this.publisher.accept(event);
		}
	}

	private static void log(ClusterChange event) {
		if (event instanceof QuorumLost lost) {
			logger.warn("The dqlite cluster has no leader. {}", lost.reason());
		}
		else if (event instanceof QuorumRegained regained) {
			logger.info("The dqlite cluster has a leader again after {} ms: {}", regained.outage().toMillis(),
					regained.leader());
		}
		else if (event instanceof LeaderChanged changed) {
			logger.info("The leader of the dqlite cluster changed from {} to {}", changed.previous(), changed.leader());
		}
		else if (event instanceof MembershipChanged changed) {
			logger.info("The members of the dqlite cluster changed: added {}, removed {}, reassigned {}",
					changed.added(), changed.removed(), changed.reassigned());
		}
	}

	private static void guarded(Runnable task) {
		try {
			task.run();
		}
		catch (RuntimeException ex) {
			logger.warn("A listener for events of the dqlite cluster failed", ex);
		}
	}

	private ClusterView current() {
		ClusterView known = this.view;
		if (known == null) {
			throw new IllegalStateException("The cluster monitor was not started");
		}
		return known;
	}

	/**
	 * Return the last known state of the cluster.
	 * @return the state, or {@code null} if the monitor was never started
	 */
	public @Nullable ClusterView view() {
		return this.view;
	}

	/**
	 * Return the state of the members at the last check. Sends no request, so a dead
	 * machine does not delay the caller.
	 * @return the condition
	 */
	public ClusterCondition condition() {
		ProbeResult result = probed();
		return (result != null) ? result.condition() : ClusterCondition.UNKNOWN;
	}

	/**
	 * Call a listener after each check of the members, on the thread of that check.
	 */
	void afterEachProbe(Consumer<ProbeResult> listener) {
		this.probeListeners.add(listener);
	}

	/**
	 * Call a listener after each check of the members, on the thread of that check.
	 * @param listener gets their state and the connections of the leader, which are empty
	 * if it has not listed them
	 */
	public void afterEachCheck(BiConsumer<ClusterCondition, List<OpenConnection>> listener) {
		afterEachProbe((result) -> listener.accept(result.condition(), result.connections()));
	}

	/**
	 * Return the result of the last check of the members.
	 * @return the result, or {@code null} if they were not asked yet
	 */
	@Nullable ProbeResult probed() {
		MemberProbe members = this.probe;
		return (members != null) ? members.result() : null;
	}

	/**
	 * Return the number of leader changes.
	 */
	long leaderChanges() {
		return this.leaderChanges.get();
	}

	@Override
	public void stop() {
		this.task.close();
		ScheduledExecutorService running = this.executor;
		this.executor = null;
		if (running != null) {
			this.observer.getObject().removeLeaderListener(this.leaderListener);
			running.shutdownNow();
		}
		MemberProbe members = this.probe;
		if (members != null) {
			members.close();
		}
		this.connections.close();
	}

	@Override
	public boolean isRunning() {
		return this.executor != null;
	}

	/**
	 * Return the seconds until the first certificate expires, or NaN if there is none.
	 */
	double certificateSeconds() {
		if (!isRunning()) {
			// asking for the observer would start the node
			return Double.NaN;
		}
		return CertificateExpiry.first(this.observer.getObject().options().tls())
			.map((first) -> (double) first.left().toSeconds())
			.orElse(Double.NaN);
	}

}
