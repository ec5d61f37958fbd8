package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;
import io.github.dqlite4j.spring.internal.pool.spare.SparePools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.event.EventListener;

/**
 * Evicts connections to a former leader from the pools as soon as any connection finds a
 * new leader. Idle connections are closed immediately, others when they are returned.
 * Otherwise the next request on each of them would fail. Pools of unsupported types are
 * ignored.
 */
final class FormerLeaderEviction implements DestructionAwareBeanPostProcessor, DisposableBean {

	private static final Logger logger = LoggerFactory.getLogger(FormerLeaderEviction.class);

	private static final long IDLE_SECONDS = 5;

	private final ObjectProvider<DqliteConnectionDetails> connectionDetails;

	private final @Nullable SparePools spares;

	/**
	 * Also keeps the clusters alive, which the driver only references weakly.
	 */
	private final Map<Object, Subscription> subscriptions = new ConcurrentHashMap<>();

	/**
	 * Eviction must not block the thread that found the leader. Tasks left at shutdown
	 * are dropped, because the pools close as well.
	 */
	private final ExecutorService executor = new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), FormerLeaderEviction::thread, new ThreadPoolExecutor.DiscardPolicy());

	FormerLeaderEviction(ObjectProvider<DqliteConnectionDetails> connectionDetails, @Nullable SparePools spares) {
		this.connectionDetails = connectionDetails;
		this.spares = spares;
	}

	private static Thread thread(Runnable task) {
		Thread thread = new Thread(task, "dqlite-former-leader-eviction");
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Runs before the initialization, because other post-processors wrap the bean after
	 * it.
	 */
	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		ConnectionPool pool = ConnectionPools.of(bean);
		if (pool != null && DqliteUrl.accepts(String.valueOf(pool.url()))) {
			Subscription subscription = subscription(beanName, pool);
			if (subscription != null && this.subscriptions.putIfAbsent(bean, subscription) == null) {
				subscription.begin();
			}
		}
		return bean;
	}

	/**
	 * Find the driver's cluster for a pool, by the connection details if they match its
	 * URL, or else by the URL alone.
	 */
	private @Nullable Subscription subscription(String beanName, ConnectionPool pool) {
		String url = String.valueOf(pool.url());
		DqliteConnectionDetails known = this.connectionDetails.getIfAvailable();
		DqliteConnectionDetails details = (known != null) ? known.forUrl(url) : null;
		try {
			ConnectionOptions options = (details != null) ? details.getConnectionOptions() : DqliteUrl.parse(url);
			return new Subscription(Cluster.shared(options), new Eviction(beanName, pool), details != null);
		}
		catch (IllegalArgumentException ex) {
			logger.debug("The pool {} has an invalid URL and reports it when it is used", beanName, ex);
			return null;
		}
	}

	/**
	 * The cluster monitor may notice a new leader before any connection is used.
	 */
	@EventListener
	void leaderChanged(LeaderChangedEvent event) {
		this.subscriptions.values()
			.stream()
			.filter(Subscription::watched)
			.forEach((subscription) -> subscription.eviction().accept(event.leader()));
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String beanName) {
		Subscription subscription = this.subscriptions.remove(bean);
		if (subscription != null) {
			subscription.cluster().removeLeaderListener(subscription.eviction());
		}
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return ConnectionPools.of(bean) != null;
	}

	@Override
	public void destroy() {
		this.executor.shutdown();
	}

	/**
	 * A pool and the cluster that it connects to.
	 *
	 * @param cluster the cluster
	 * @param eviction called when the leader changes
	 * @param watched whether this is the cluster that the application watches
	 */
	private record Subscription(Cluster cluster, Eviction eviction, boolean watched) {

		/**
		 * The leader may have been found before this subscription.
		 */
		void begin() {
			this.cluster.addLeaderListener(this.eviction);
			this.eviction.leader.compareAndSet(null, this.cluster.lastLeader());
		}

	}

	/**
	 * Replaces the connections of a pool once for each change of leader.
	 */
	private final class Eviction implements Consumer<NodeAddress> {

		private final String name;

		private final ConnectionPool pool;

		private final AtomicReference<@Nullable NodeAddress> leader = new AtomicReference<>();

		Eviction(String name, ConnectionPool pool) {
			this.name = name;
			this.pool = pool;
		}

		@Override
		public void accept(NodeAddress found) {
			NodeAddress former = this.leader.getAndSet(found);
			if (former != null && !former.equals(found)) {
				FormerLeaderEviction.this.executor.execute(() -> evict(found));
			}
		}

		private void evict(NodeAddress found) {
			logger.debug("The pool {} replaces its connections because the leader is now {}", this.name, found);
			try {
				this.pool.evict();
				if (FormerLeaderEviction.this.spares != null) {
					FormerLeaderEviction.this.spares.evict(this.pool);
				}
			}
			catch (RuntimeException ex) {
				logger
					.warn("The pool {} can't replace its connections to the former leader. The next request on each of"
							+ " them may fail.", this.name, ex);
			}
		}

	}

}
