package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.backup.BackupResult;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.internal.BackgroundTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.SmartLifecycle;

/**
 * Takes the backups of all databases when they are due. What is due follows from the
 * newest whole backup in the directory, so a missed run is made up. The instance with the
 * leader is the first in line. Others step in if no backup appears in their directory.
 */
public final class BackupScheduler implements SmartLifecycle {

	/**
	 * Has the name that the manual gives.
	 */
	private static final Logger logger = LoggerFactory
		.getLogger("io.github.dqlite4j.spring.boot.autoconfigure.backup.ScheduledBackup");

	private static final String THREAD = "dqlite-backup";

	/**
	 * How long an instance leaves a backup to the one with the leader.
	 */
	private static final Duration TURN = Duration.ofMinutes(10);

	/**
	 * How long after it was due a backup counts as missing.
	 */
	private static final Duration TOLERANCE = Duration.ofMinutes(20);

	/**
	 * The bytes per second at which even a slow backup is copied and checked. Its time at
	 * this rate is added to the turn and the tolerance.
	 */
	private static final long SLOW_RATE = 5_000_000;

	private static final Duration PAUSE = Duration.ofMinutes(1);

	private static final Duration LONG_PAUSE = Duration.ofMinutes(15);

	private static final Duration SHORT_PAUSE = Duration.ofSeconds(5);

	private static final int QUICK_ATTEMPTS = 10;

	private final BackupSchedule schedule;

	private final BackupDirectory directory;

	private final int keep;

	private final Source source;

	private final Clock clock;

	private final boolean temporary;

	private final Instant started;

	private final Map<String, Instant> dueSince = new HashMap<>();

	private final Map<String, Failure> failures = new HashMap<>();

	private final Set<String> warnings = new HashSet<>();

	private volatile BackupStatus status = BackupStatus.none().with("The backups have not been checked yet");

	/**
	 * From when a backup is missing, also if this thread hangs.
	 */
	private volatile Instant overdueAt = Instant.MAX;

	private volatile Instant dueAt = Instant.MAX;

	private volatile BackgroundTask task = new BackgroundTask(THREAD);

	private volatile @Nullable ScheduledExecutorService executor;

	private Instant lookedAt = Instant.MIN;

	private Instant notBefore = Instant.MIN;

	/**
	 * Create the scheduled backup.
	 * @param schedule when backups are due
	 * @param directory the directory of the backups
	 * @param keep how many to keep; 0 keeps all
	 * @param source copies the databases
	 * @param clock the clock
	 * @param temporary whether the cluster only lives for a test, and has missed nothing
	 */
	public BackupScheduler(BackupSchedule schedule, BackupDirectory directory, int keep, Source source, Clock clock,
			boolean temporary) {
		this.schedule = schedule;
		this.directory = directory;
		this.keep = keep;
		this.source = source;
		this.clock = clock;
		this.temporary = temporary;
		this.started = clock.instant();
	}

	/**
	 * Return the results so far.
	 * @return the status
	 */
	public BackupStatus status() {
		BackupStatus current = this.status;
		return (current.problem() == null && this.clock.instant().isAfter(this.overdueAt))
				? current.with("The newest backup is too old: the next one was due at " + this.dueAt) : current;
	}

	@Override
	public void start() {
		if (isRunning()) {
			return;
		}
		ScheduledExecutorService running = Executors.newSingleThreadScheduledExecutor((task) -> {
			Thread thread = new Thread(task, THREAD);
			thread.setDaemon(true);
			return thread;
		});
		this.task = new BackgroundTask(THREAD);
		this.executor = running;
		running.scheduleWithFixedDelay(this.task.scheduled(this::tick), 1, 1, TimeUnit.SECONDS);
	}

	/**
	 * Take the backups that are due.
	 */
	void tick() {
		Instant now = this.clock.instant();
		// the clock may have been set back
		if (now.isBefore(this.notBefore) && !now.isBefore(this.lookedAt)) {
			return;
		}
		this.lookedAt = now;
		this.notBefore = now.plus(PAUSE);
		try {
			look(now);
		}
		catch (IOException | RuntimeException ex) {
			this.status = this.status.with("The backups can't be checked or taken: " + ex.getMessage());
			if (!now.isBefore(this.dueAt)) {
				failed(ex);
			}
			else if (!Thread.currentThread().isInterrupted()) {
				logger.warn("The backups in {} can't be checked: {}", this.directory.path(), ex.getMessage());
			}
		}
	}

	private void look(Instant now) throws IOException {
		Survey survey = this.source.survey();
		List<String> problems = new ArrayList<>();
		Instant newestOfAll = null;
		Instant due = Instant.MAX;
		Instant overdue = Instant.MAX;
		for (String database : survey.databases()) {
			Instant newest = serve(database, survey.cluster(), now, problems);
			if (newest != null) {
				newestOfAll = (newestOfAll == null || newest.isAfter(newestOfAll)) ? newest : newestOfAll;
				Instant next = this.schedule.after(newest);
				due = earlier(due, next);
				overdue = earlier(overdue, next.plus(TOLERANCE).plus(timeToCopy(database, newest)));
			}
			checkOrigins(database, survey, problems);
		}
		if (!survey.complete()) {
			problems.add(warn("The leader can't list its databases, so only " + survey.databases()
					+ " is backed up. Run it with the engine of this release"));
		}
		if (survey.cluster() == null && this.keep > 0) {
			warn("The cluster has no identity, so no backups in " + this.directory.path()
					+ " are deleted. Run all nodes with the engine of this release, or delete old ones yourself");
		}
		this.dueAt = due;
		this.overdueAt = overdue;
		this.status = this.status.seen(newestOfAll).with(problems.isEmpty() ? null : String.join(". ", problems));
	}

	/**
	 * Back up a database if that is due, and the turn of this instance.
	 * @return the time of its newest backup, or {@code null} if there is none
	 */
	private @Nullable Instant serve(String database, @Nullable String cluster, Instant now, List<String> problems)
			throws IOException {
		Instant newest = this.directory.newest(database, cluster, now);
		Instant due = (newest != null) ? this.schedule.after(newest) : firstDue(database);
		if (due.isAfter(now)) {
			this.dueSince.remove(database);
			this.failures.remove(database);
			lookAgainAt(due);
			if (newest == null && this.source.hasTables(database)) {
				problems.add("The database '" + database + "' has no backup yet");
			}
			return newest;
		}
		Failure failure = this.failures.get(database);
		try {
			if (!this.source.hasTables(database)) {
				if (newest != null) {
					problems.add("The database '" + database + "' has no tables any more, and its newest backup is of "
							+ newest + ". Restore it, or move its backups away");
				}
				if (this.status.successes() == 0 && now.isBefore(this.started.plus(PAUSE))) {
					// the application may be about to create its tables
					lookAgainAt(now.plus(SHORT_PAUSE));
				}
				return newest;
			}
			Duration turn = TURN.plus(timeToCopy(database, newest));
			boolean waited = !now.isBefore(this.dueSince.computeIfAbsent(database, (key) -> now).plus(turn));
			if (failure == null || !now.isBefore(failure.retryAt())) {
				if (waited || this.source.isMine()) {
					return take(database, cluster, now);
				}
				lookAgainAt(now.plus(SHORT_PAUSE));
			}
		}
		catch (IOException | RuntimeException ex) {
			int count = (failure != null) ? failure.count() + 1 : 1;
			failure = new Failure(String.valueOf(ex.getMessage()), count,
					now.plus((count < QUICK_ATTEMPTS) ? PAUSE : LONG_PAUSE));
			this.failures.put(database, failure);
			failed(ex);
		}
		if (failure != null) {
			problems.add(failure.reason());
		}
		else if (newest == null) {
			problems.add("The database '" + database + "' has no backup yet");
		}
		return newest;
	}

	/**
	 * Return how long a backup may take, by the size of the newest one.
	 */
	private Duration timeToCopy(String database, @Nullable Instant newest) {
		if (newest == null) {
			return Duration.ZERO;
		}
		Path file = this.directory.file(database, newest);
		// a missing file has the length 0
		long bytes = file.toFile().length() + DatabaseBackup.branchesOf(file).toFile().length();
		return Duration.ofSeconds(bytes / SLOW_RATE);
	}

	private Instant firstDue(String database) throws IOException {
		if (this.temporary) {
			return this.schedule.after(this.started);
		}
		return this.directory.backups(database).isEmpty() ? this.schedule.first(this.started) : Instant.MIN;
	}

	/**
	 * Backups of another cluster may be all that is left of its data, which only an
	 * operator knows. Those from before a recovery are expected.
	 */
	private void checkOrigins(String database, Survey survey, List<String> problems) throws IOException {
		String cluster = survey.cluster();
		for (StoredBackup backup : this.directory.backups(database)) {
			String origin = backup.cluster();
			if (origin != null && origin.equals(survey.recoveredFrom())) {
				warn("Backups of '" + database + "' in " + this.directory.path()
						+ " are from before the cluster was recovered."
						+ " They are never deleted: delete them when you no longer need them");
			}
			else if (origin != null && !origin.equals(cluster) && !this.temporary) {
				problems.add(warn("Backups of '" + database + "' are from another cluster (" + origin + "), such as "
						+ backup.file() + ". If its data was lost, restore them. Otherwise move them away"));
				return;
			}
			if (origin == null && cluster != null) {
				warn("Backups of '" + database + "' in " + this.directory.path() + " name no cluster or are damaged."
						+ " They are never deleted: delete them when you no longer need them");
			}
		}
	}

	private String warn(String finding) {
		if (this.warnings.add(finding)) {
			logger.warn("{}.", finding);
		}
		return finding;
	}

	private void lookAgainAt(Instant time) {
		this.notBefore = earlier(this.notBefore, time);
	}

	private static Instant earlier(Instant one, Instant other) {
		return one.isBefore(other) ? one : other;
	}

	private Instant take(String database, @Nullable String cluster, Instant now) throws IOException {
		this.directory.create();
		BackupResult result = this.source.copyTo(database, this.directory.file(database, now));
		this.failures.remove(database);
		this.dueSince.remove(database);
		lookAgainAt(this.schedule.after(now));
		this.status = this.status.taken(now, result.file(), result.size());
		logger.info("Database backed up to {} ({} bytes)", result.file(), result.size());
		try {
			List<Path> deleted = this.directory.prune(database, cluster, this.keep, now);
			if (!deleted.isEmpty()) {
				logger.info("Deleted old backups {}", deleted);
			}
		}
		catch (IOException ex) {
			logger.warn("Old backups in {} can't be deleted. Check the permissions of the directory before the disk"
					+ " fills up.", this.directory.path(), ex);
		}
		return now;
	}

	private void failed(Exception failure) {
		if (Thread.currentThread().isInterrupted()) {
			// the application is shutting down
			return;
		}
		String reason = String.valueOf(failure.getMessage());
		this.status = this.status.failed(reason);
		logger.error("The backup to {} failed: {}. {}", this.directory.path(), reason, remedy(failure), failure);
	}

	/**
	 * Java reports a full disk only in the message of the exception.
	 */
	private String remedy(Exception failure) {
		String reason = String.valueOf(failure.getMessage());
		if (reason.contains("No space left") || reason.contains("quota")) {
			return "No partial file was left. Free disk space, or keep fewer backups with"
					+ " spring.datasource.dqlite.backup.keep (now " + this.keep + ").";
		}
		if (failure instanceof java.nio.file.FileSystemException) {
			return "Check that the application can write to the directory.";
		}
		return "The backup is tried again until it succeeds.";
	}

	@Override
	public void stop() {
		this.task.close();
		ScheduledExecutorService running = this.executor;
		this.executor = null;
		if (running != null) {
			running.shutdownNow();
		}
	}

	@Override
	public boolean isRunning() {
		return this.executor != null;
	}

	/**
	 * Source of the backups.
	 */
	public interface Source {

		/**
		 * Check whether this instance should take the backup.
		 * @throws IOException if this can't be determined
		 */
		boolean isMine() throws IOException;

		/**
		 * Ask the cluster what there is to back up.
		 */
		Survey survey() throws IOException;

		/**
		 * Check whether a database has anything to back up.
		 */
		boolean hasTables(String database) throws IOException;

		/**
		 * Copy a database.
		 * @param file the file to write, which is either complete or does not exist
		 * @throws IOException if the database can't be copied
		 */
		BackupResult copyTo(String database, Path file) throws IOException;

	}

	/**
	 * What a cluster has.
	 *
	 * @param cluster its identity, or {@code null} if it has none
	 * @param recoveredFrom its identity before its last recovery, or {@code null}
	 * @param databases the names of its databases
	 * @param complete whether these are known to be all
	 */
	public record Survey(@Nullable String cluster, @Nullable String recoveredFrom, List<String> databases,
			boolean complete) {

	}

	/**
	 * The last of several failed attempts in a row.
	 */
	private record Failure(String reason, int count, Instant retryAt) {

	}

}
