package io.github.dqlite4j.spring.internal.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ConnectionGate;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.net.Deadline;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Makes a starting application wait until the cluster of its embedded node has a leader.
 * After a power cut, the first machine to boot is alone. If its Flyway failed, its node
 * would stop too, and the second machine would be alone again.
 * <p>
 * The wait happens at the first connection, so an application that starts without its
 * database still does. Once the application is ready, only the leader timeout applies.
 * <p>
 * On SIGTERM, Boot's shutdown hook waits for the refresh of the context. So a hook of our
 * own fails the waiting connection. The refresh then fails, and stops the node in the
 * usual order.
 */
public final class QuorumWait implements ApplicationListener<ApplicationEvent>, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(QuorumWait.class);

	/** Longer than an election, which is not worth a warning. */
	private static final Duration FIRST_SEARCH = Duration.ofSeconds(3);

	private static final Duration LATER_SEARCH = Duration.ofSeconds(15);

	private static final Duration POLL = Duration.ofSeconds(1);

	private final ConfigurableApplicationContext context;

	private final Duration timeout;

	private final CompletableFuture<Boolean> foundLeader = new CompletableFuture<>();

	private final AtomicBoolean searching = new AtomicBoolean();

	private final List<Runnable> checks = new CopyOnWriteArrayList<>();

	private final Thread shutdownHook = new Thread(this::abort, "dqlite-quorum-wait-exit");

	private final AtomicBoolean refreshing = new AtomicBoolean(true);

	private volatile @Nullable Cluster cluster;

	private volatile @Nullable ConnectionGate gate;

	/**
	 * Create the wait of a starting application.
	 * @param timeout how long it may take; zero or less turns it off
	 */
	public QuorumWait(ConfigurableApplicationContext context, Duration timeout) {
		this.context = context;
		this.timeout = timeout;
	}

	/**
	 * Hold back the connections to the cluster of a node that has just started, unless
	 * the node is alone in it.
	 */
	public void guard(Cluster own) {
		if (this.foundLeader.isDone() || this.timeout.compareTo(Duration.ZERO) <= 0 || own.knownNodes().size() < 2) {
			return;
		}
		this.cluster = own;
		this.gate = ConnectionGate.install(address(own), () -> await(own));
		try {
			Runtime.getRuntime().addShutdownHook(this.shutdownHook);
		}
		catch (IllegalStateException ex) {
			// the signal came while the node started
			abort();
		}
	}

	/**
	 * Run a check that must precede the first connection. If that connection will have to
	 * wait, the check runs at the end of the wait, and its exception fails the start.
	 */
	public void beforeFirstConnection(Runnable check) {
		Cluster own = this.cluster;
		if (own != null && this.gate != null && missingLeader(own, FIRST_SEARCH) != null) {
			this.checks.add(check);
		}
		else {
			check.run();
		}
	}

	private void await(Cluster own) throws IOException {
		if (this.searching.compareAndSet(false, true)) {
			// on another thread, so that a shutdown need not wait for a search
			CompletableFuture.completedFuture(own)
				.thenApplyAsync(this::search, LeaderSearch::inBackground)
				.whenComplete((found, failure) -> {
					if (failure != null) {
						this.foundLeader.completeExceptionally(failure);
					}
					else {
						this.foundLeader.complete(found);
					}
				});
		}
		while (true) {
			try {
				// a closing context interrupts a start that waits without a timeout
				this.foundLeader.get(POLL.toMillis(), TimeUnit.MILLISECONDS);
				return;
			}
			catch (TimeoutException ex) {
				// the search has the deadline
			}
			catch (ExecutionException ex) {
				Throwable cause = Objects.requireNonNull(ex.getCause());
				failRefresh();
				throw new IOException(cause.getMessage(), cause);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new InterruptedIOException("the thread was interrupted while it waited for the cluster");
			}
		}
	}

	/**
	 * Throw the failure of the wait again at the next bean. Hibernate only logs a failed
	 * connection, and the start would go on until the web server accepts requests.
	 */
	private void failRefresh() {
		if (this.refreshing.getAndSet(false)) {
			this.context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
				@Override
				public Object postProcessBeforeInitialization(Object bean, String name) {
					QuorumWait.this.foundLeader.join();
					return bean;
				}
			});
		}
	}

	private boolean search(Cluster own) {
		Deadline deadline = Deadline.within(this.timeout);
		NoLeaderException missing = missingLeader(own, Collections.min(List.of(FIRST_SEARCH, this.timeout)));
		while (missing != null) {
			if (this.foundLeader.isDone()) {
				return false;
			}
			if (deadline.isOver()) {
				logger.error(
						"The dqlite node at {} no longer waits for its cluster: it had no leader for {} s"
								+ " (spring.datasource.dqlite.node.quorum-timeout)",
						address(own), this.timeout.toSeconds());
				return false;
			}
			Duration left = Duration.ofMillis(deadline.remainingMillis() + 1);
			logger.warn(
					"The dqlite node at {} is waiting for its cluster, for another {} s at most. The application"
							+ " starts when more than half of the voters run. Start the other members: {}",
					address(own), left.toSeconds(), others(own, missing));
			missing = missingLeader(own, Collections.min(List.of(LATER_SEARCH, left)));
		}
		this.checks.forEach(Runnable::run);
		return true;
	}

	/**
	 * Return why there is no leader yet, or {@code null} if there is nothing to wait for.
	 * The connection itself reports a failure that waiting does not mend.
	 */
	private static @Nullable NoLeaderException missingLeader(Cluster own, Duration patience) {
		try {
			new ClusterAdministration(own, patience).leader();
			return null;
		}
		catch (IOException ex) {
			return (ex instanceof NoLeaderException missing && !missing.isPermanent()) ? missing : null;
		}
	}

	private static String others(Cluster own, NoLeaderException missing) {
		return missing.reasons()
			.entrySet()
			.stream()
			.filter((node) -> !node.getKey().equals(address(own)))
			.map((node) -> node.getKey() + " (" + node.getValue() + ")")
			.sorted()
			.collect(Collectors.joining(", "));
	}

	private static String address(Cluster own) {
		return own.options().nodes().get(0).toString();
	}

	private void abort() {
		if (this.searching.get() && !this.foundLeader.isDone()) {
			// the JVM may end before Boot has reported the failed start
			logger.info("The JVM is shutting down: ending the wait for the dqlite cluster");
		}
		this.foundLeader.completeExceptionally(new StoppedException());
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event.getSource() != this.context) {
			return;
		}
		if (event instanceof ContextRefreshedEvent) {
			this.refreshing.set(false);
			// only a SpringApplication has runners, and announces that it is ready
			if (!this.context.containsLocalBean("springApplicationArguments")) {
				close();
			}
		}
		else if (event instanceof AvailabilityChangeEvent<?> change
				&& change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
			close();
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void close() {
		this.foundLeader.complete(false);
		ConnectionGate installed = this.gate;
		this.gate = null;
		if (installed != null) {
			installed.close();
			try {
				Runtime.getRuntime().removeShutdownHook(this.shutdownHook);
			}
			catch (IllegalStateException ex) {
				// the JVM is shutting down
			}
		}
	}

	/**
	 * Ends a start because the JVM is shutting down.
	 */
	public static final class StoppedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		StoppedException() {
			super("The application was stopped before it had found the leader of its dqlite cluster.");
		}

	}

}
