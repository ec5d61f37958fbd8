package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.github.dqlite4j.client.internal.ArchiveState;
import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.node.internal.spool.LocalLog;
import io.github.dqlite4j.node.internal.spool.Spool;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Archives the commits of a running node. One thread follows the engine and fills the
 * spool, one uploads the log, and one the bases. Others prune, merge, and look for other
 * clusters. Only a large transaction waits for them, and only while uploads succeed.
 */
public final class Archiver {

	private static final Logger logger = LoggerFactory.getLogger(Archiver.class);

	private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(15);

	private static final Duration FLUSH_TIMEOUT_AFTER_FAULT = Duration.ofSeconds(1);

	/** How long a stop waits for a store that fails all the time. */
	private static final Duration FAILING_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration THREAD_TIMEOUT = Duration.ofSeconds(1);

	private static final long FLUSH_PAUSE_NANOS = 10_000_000;

	/** A file whose time tells the next start since when the archive has been behind. */
	private static final String BEHIND = "behind-since";

	private static final int BEHIND_INTERVALS = 5;

	private static final long PAUSE_MILLIS = 50;

	private static final long LONGEST_PAUSE_MILLIS = 1000;

	private static final Duration SLOW = Duration.ofMinutes(1);

	/** The lag that counts as normal, on top of the usual intervals. */
	private static final Duration TOLERATED_LAG = Duration.ofSeconds(20);

	private final ArchiveSettings settings;

	private final Path directory;

	private final Supplier<@Nullable ClusterIdentity> cluster;

	private final BooleanSupplier lacksJoin;

	private final SnapshotSource snapshots;

	private final PartsBrake brake;

	private final Consumer<ArchiveState> showState;

	private final CommitWatch commits;

	private final Chore watching;

	private final AtomicLong archived = new AtomicLong();

	/** Exists once the cluster has an identity. */
	private volatile @Nullable Work work;

	private volatile Duration lagAtStart = Duration.ZERO;

	private volatile boolean hasStopped;

	private Deadline silence = Deadline.within(SLOW);

	/**
	 * Prepare to archive.
	 * @param directory the data directory
	 * @param own the node's engine
	 * @param cluster tells the identity of the cluster, once it has one
	 * @param lacksJoin tells whether the node has other members, and no addresses to join
	 * @param snapshots gives the engine's snapshots
	 * @param holdParts tells the engine whether to hold back large transactions
	 * @param showState tells the engine what to answer clients about the archive
	 */
	public Archiver(ArchiveSettings settings, Path directory, NodeEndpoint own,
			Supplier<@Nullable ClusterIdentity> cluster, BooleanSupplier lacksJoin, SnapshotSource snapshots,
			Consumer<Boolean> holdParts, Consumer<ArchiveState> showState) {
		this.showState = showState;
		this.brake = new PartsBrake(holdParts);
		this.snapshots = snapshots;
		this.lacksJoin = lacksJoin;
		this.settings = settings;
		this.directory = directory;
		this.cluster = cluster;
		this.commits = new CommitWatch(own);
		this.watching = chore("watch", this::watchAndShow);
	}

	/**
	 * Prepare for the snapshots that the engine takes before archiving begins.
	 * @param cluster the cluster to archive, or {@code null} if there is none yet
	 */
	public static void prepareSpool(Path directory, @Nullable ClusterIdentity cluster) {
		try {
			Spool.prepareIncoming(directory, (cluster != null) ? cluster.toString() : null);
		}
		catch (IOException ex) {
			logger.warn("The folder {} can't be prepared. Check its permissions and the disk",
					directory.resolve(Spool.NAME), ex);
		}
	}

	/**
	 * Free the disk of a node that no longer has an archive.
	 */
	public static void removeSpool(Path directory) {
		try {
			Spool.remove(directory);
		}
		catch (IOException ex) {
			logger.warn("The folder {} is no longer needed, but can't be removed", directory.resolve(Spool.NAME), ex);
		}
	}

	static Thread daemon(String name, Runnable task) {
		Thread thread = new Thread(task, "dqlite-archive-" + name);
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Begin, without waiting for the store.
	 */
	public void start() {
		this.watching.start();
	}

	private Chore chore(String name, Chore.Step step) {
		return new Chore(name, this.settings.store(), this::pause, step);
	}

	/**
	 * The first commit after a quiet interval is uploaded at once, so it is in time even
	 * if two threads in a row notice it a quarter of an interval late.
	 */
	private Duration pause() {
		long quarter = this.settings.interval().toMillis() / 4;
		boolean isIdle = !this.hasStopped && this.commits.isQuietFor(this.settings.interval());
		return Duration.ofMillis(Math.max(PAUSE_MILLIS, isIdle ? Math.min(quarter, LONGEST_PAUSE_MILLIS) : 0));
	}

	private boolean watchAndShow() throws IOException {
		try {
			return watch();
		}
		finally {
			this.showState.accept(state());
		}
	}

	private ArchiveState state() {
		ArchiveStatus status = status();
		if (status.problem() != null) {
			return ArchiveState.FAILING;
		}
		Duration normal = TOLERATED_LAG.plus(this.settings.interval().multipliedBy(BEHIND_INTERVALS));
		return (status.lag().compareTo(normal) > 0) ? ArchiveState.BEHIND : ArchiveState.OK;
	}

	private boolean watch() throws IOException {
		Work current = this.work;
		try {
			this.commits.poll();
			current = (current != null) ? current : begin();
			current.chores.forEach(Chore::start);
		}
		finally {
			// an engine that does not answer may still hand over segments
			if (current != null) {
				updateSpoolAndBrake(current);
			}
		}
		this.commits.forget(archived());
		noteLag(current, this.settings.interval().multipliedBy(BEHIND_INTERVALS));
		warnIfSlow(current);
		return true;
	}

	private void updateSpoolAndBrake(Work current) throws IOException {
		boolean isFilling = false;
		try {
			current.updateSpool(this.commits.committed());
			isFilling = current.spool.isFilling();
		}
		finally {
			this.brake.set(isFilling && this.commits.hasNewFormat() && this.commits.leads()
					&& current.shipper.makesProgress());
		}
	}

	/**
	 * A slow store causes no failure that would be logged.
	 */
	private void warnIfSlow(Work current) {
		Duration lag = lag();
		if (lag.compareTo(this.settings.interval().multipliedBy(BEHIND_INTERVALS).plus(SLOW)) > 0
				&& current.problem() == null && this.silence.isOver()) {
			logger.warn("The archive {} lacks the commits of the last {} s. Its store is slow or does not answer.",
					this.settings.store(), lag.toSeconds());
			this.silence = Deadline.within(SLOW);
		}
	}

	private Work begin() throws IOException {
		ClusterIdentity identity = this.cluster.get();
		if (identity == null) {
			throw new IOException("The cluster has no identity yet. It gets one when a node of this release leads");
		}
		HistoryStore history = new HistoryStore(this.settings.store(), identity.toString());
		Spool spool = new Spool(this.directory, history.id(), this.settings.spoolLimit(), this.settings.leaveFree());
		if (Files.exists(spool.file(BEHIND))) {
			this.lagAtStart = Duration.between(Files.getLastModifiedTime(spool.file(BEHIND)).toInstant(), Instant.now())
				.abs();
		}
		long begun = Math.max(0,
				Micros.of(Files.getLastModifiedTime(this.directory.resolve(DataDirectory.CLUSTER_FILE)).toInstant()));
		LocalLog log = new LocalLog(this.directory, spool);
		LogShipper shipper = new LogShipper(history, this.settings, this.commits, log, spool, begun);
		BaseKeeper keeper = new BaseKeeper(history, this.settings, this.commits, shipper, log, spool, begun,
				this.snapshots);
		JoinNotice notice = new JoinNotice(this.settings, history.id(), spool, this.lacksJoin, keeper::losses);
		Pruner pruner = new Pruner(history, this.settings, shipper, spool);
		LogMerger merger = new LogMerger(history, this.settings, spool, shipper.recent(), LogMerger.FEWEST_LOGS,
				System::nanoTime);
		OverlapWatch overlaps = new OverlapWatch(history, this.settings, this.commits, spool,
				identity.recoveredFrom().orElse(null), keeper::noteUnnamed);
		Work started = new Work(spool, log, shipper, keeper, overlaps,
				List.of(chore("log", () -> shipper.run(this.hasStopped)),
						chore("base", () -> keeper.run(this.hasStopped)),
						chore("prune", () -> !this.hasStopped && pruner.run(archived() < this.commits.committed())),
						chore("merge", () -> !this.hasStopped && merger.run(shipper.uploads(), shipper.cursor())),
						chore("overlap", () -> overlaps.run(this.hasStopped)), chore("notice", notice)));
		this.work = started;
		logger.info("Archiving to {} as the history {}", history.store(), history.id());
		return started;
	}

	private void noteLag(Work current, Duration usual) throws IOException {
		Path file = current.spool.file(BEHIND);
		Duration lag = lag();
		boolean isBehind = lag.compareTo(usual) > 0;
		if (isBehind && !Files.exists(file)) {
			Files.setLastModifiedTime(Files.createFile(file), FileTime.from(Instant.now().minus(lag)));
		}
		else if (!isBehind && Files.exists(file)) {
			Files.delete(file);
		}
	}

	private long archived() {
		Work current = this.work;
		return this.archived.accumulateAndGet((current != null) ? current.keeper.archived() : 0, Math::max);
	}

	private Duration lag() {
		long entry = archived();
		return this.commits.ageAfter(entry).plus((entry == 0) ? this.lagAtStart : Duration.ZERO);
	}

	/**
	 * Return how far the archive has come.
	 */
	public ArchiveStatus status() {
		Work current = this.work;
		String problem = this.watching.problem();
		if (current == null) {
			return new ArchiveStatus(lag(), 0, 0, problem);
		}
		problem = (problem != null) ? problem : current.problem();
		problem = (problem != null) ? problem : current.overlaps.problem();
		return new ArchiveStatus(lag(), current.spool.bytes(), current.keeper.gaps(),
				(problem != null) ? problem : current.keeper.problem());
	}

	/**
	 * Stop the engine, and then upload the rest of its log within a time limit.
	 * @param stopEngine stops the engine
	 */
	public void stop(Runnable stopEngine) {
		stop(stopEngine, false);
	}

	/**
	 * The same after a fault of the engine. Its last entries may only be readable after
	 * the next start, which should not wait long for that.
	 */
	public void stopAfterFault(Runnable stopEngine) {
		stop(stopEngine, true);
	}

	private void stop(Runnable stopEngine, boolean hasFault) {
		this.brake.end();
		try (this.commits) {
			this.watching.stop(THREAD_TIMEOUT);
			watch();
		}
		catch (IOException | UncheckedIOException | OutOfMemoryError ex) {
			logger.atLevel(hasFault ? Level.DEBUG : Level.WARN)
				.log("The archive {} may lack the last commits: {}", this.settings.store(), ex.getMessage());
		}
		if (hasFault) {
			this.commits.endLeadership();
		}
		try {
			stopEngine.run();
		}
		finally {
			Work current = this.work;
			if (current != null) {
				finish(current, hasFault);
			}
		}
	}

	private void finish(Work current, boolean hasFault) {
		try {
			if (this.commits.leads() && current.log.written() > this.commits.committed() && isOnlyVoter()) {
				this.commits.advance(current.log.written());
			}
			this.hasStopped = true;
			current.chores.forEach(Chore::endPause);
			if (!awaitUploads(current, hasFault ? FLUSH_TIMEOUT_AFTER_FAULT : FLUSH_TIMEOUT)
					&& archived() < this.commits.committed()) {
				logLag(current, hasFault);
			}
			current.updateSpool(this.commits.committed());
			noteLag(current, Duration.ZERO);
		}
		catch (IOException | UncheckedIOException ex) {
			logger.atLevel(hasFault ? Level.DEBUG : Level.ERROR)
				.setCause(ex)
				.log("The node has stopped, and the archive {} may lack the last commits", this.settings.store());
		}
		finally {
			current.chores.forEach((chore) -> chore.stop(THREAD_TIMEOUT));
			current.keeper.end();
		}
	}

	private void logLag(Work current, boolean hasFault) {
		if (hasFault) {
			logger.warn("The archive {} may lack the commits of the last {} s until this node or another goes on",
					this.settings.store(), lag().toSeconds());
			return;
		}
		logger.error(
				"The node has stopped, and the archive {} may lack the commits of the last {} s. Keep the data"
						+ " directory: the next start tries again. {}",
				this.settings.store(), lag().toSeconds(), Objects.toString(current.problem(), "The store is slow."));
	}

	/**
	 * What the only voter has written is committed, also if it came after the last answer
	 * of the engine.
	 */
	private boolean isOnlyVoter() throws IOException {
		RaftState state = RaftDirectory.readQuickly(this.directory);
		return state.configuration().index() <= this.commits.committed() && state.configuration()
			.members()
			.stream()
			.filter((member) -> member.role() == NodeRole.VOTER)
			.count() == 1;
	}

	private boolean awaitUploads(Work current, Duration timeout) {
		Deadline deadline = Deadline.within(timeout);
		Deadline failing = Deadline.within(FAILING_TIMEOUT);
		long cursor = current.shipper.cursor();
		while (!current.keeper.hasFinished() || !current.overlaps.hasFinished()) {
			if (current.uploadsWork() || current.shipper.cursor() != cursor) {
				cursor = current.shipper.cursor();
				failing = Deadline.within(FAILING_TIMEOUT);
			}
			if (deadline.isOver() || failing.isOver() || Thread.currentThread().isInterrupted()) {
				return false;
			}
			LockSupport.parkNanos(FLUSH_PAUSE_NANOS);
		}
		return true;
	}

	private record Work(Spool spool, LocalLog log, LogShipper shipper, BaseKeeper keeper, OverlapWatch overlaps,
			List<Chore> chores) {

		void updateSpool(long committed) throws IOException {
			this.spool.update(this.shipper.cursor(), Math.min(committed, this.log.closed()));
		}

		/**
		 * The first two chores upload. A failure of another is no reason to give them up.
		 */
		boolean uploadsWork() {
			return this.chores.stream().limit(2).allMatch((chore) -> chore.problem() == null);
		}

		@Nullable String problem() {
			return this.chores.stream().map(Chore::problem).filter(Objects::nonNull).findFirst().orElse(null);
		}

	}

}
