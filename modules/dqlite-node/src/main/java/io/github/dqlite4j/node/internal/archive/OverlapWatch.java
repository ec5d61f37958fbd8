package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for other clusters in the archive, also while nothing is committed. A leader that
 * finds a newer history notes that it still runs. Otherwise an idle cluster would pass
 * for a lost one, and its next restore would take the data of the other. The same listing
 * shows if the node's own history has vanished.
 */
final class OverlapWatch {

	private static final Logger logger = LoggerFactory.getLogger(OverlapWatch.class);

	private static final int LOOK_INTERVALS = 15;

	private final HistoryStore history;

	private final ArchiveSettings settings;

	private final CommitWatch commits;

	private final Spool spool;

	private final HistoryChoice choice;

	private final Runnable whenUnnamed;

	/** The cluster from which this one was recovered, until that is noted. */
	private @Nullable String recovered;

	private Deadline nextLook = Deadline.within(Duration.ZERO);

	private volatile @Nullable String problem;

	private volatile boolean hasFinished;

	OverlapWatch(HistoryStore history, ArchiveSettings settings, CommitWatch commits, Spool spool,
			@Nullable String recovered, Runnable whenUnnamed) {
		this.whenUnnamed = whenUnnamed;
		this.history = history;
		this.settings = settings;
		this.commits = commits;
		this.spool = spool;
		this.recovered = recovered;
		this.choice = new HistoryChoice(history.store());
	}

	/**
	 * Look if that is due.
	 * @param isLast whether the node has stopped
	 * @return whether it was due
	 */
	boolean run(boolean isLast) throws IOException {
		if (isLast ? this.hasFinished : !this.nextLook.isOver()) {
			return false;
		}
		this.nextLook = this.settings.afterIntervals(1);
		List<HistoryName> names = HistoryName.list(this.history.store());
		int place = names.stream().map(HistoryName::id).toList().indexOf(this.history.id());
		if (place >= 0) {
			look(names, place);
		}
		else {
			this.whenUnnamed.run();
		}
		this.nextLook = this.settings.afterIntervals(LOOK_INTERVALS);
		this.hasFinished = isLast;
		return true;
	}

	private void look(List<HistoryName> names, int place) throws IOException {
		if (this.recovered != null) {
			Origin.noteRecovery(this.history, this.recovered, this.spool.temporary());
			this.recovered = null;
		}
		List<String> others = new ArrayList<>(this.choice.stillRunningAt(names.get(place), names));
		for (HistoryName newer : names.subList(place + 1, names.size())) {
			others.add(newer.id());
			// a leftover member without a majority is no running cluster
			if (this.commits.leads()) {
				Origin.noteRunningBeside(this.history, newer.id(), this.spool.temporary());
			}
		}
		String found = others.isEmpty() ? null : "Another cluster has written to the archive " + this.history.store()
				+ " while this one (" + this.history.id() + ") was in use: " + String.join(" and ", others)
				+ ". A restore now fails unless it names a history. Stop the cluster that does not belong there,"
				+ " give it archive-read-only or another archive, and remove its history.";
		if (found != null && !found.equals(this.problem)) {
			logger.warn("{}", found);
		}
		this.problem = found;
	}

	/**
	 * Return what the last look has found. Thread-safe.
	 */
	@Nullable String problem() {
		return this.problem;
	}

	/**
	 * Return whether a look has followed the stop of the node. Thread-safe.
	 */
	boolean hasFinished() {
		return this.hasFinished;
	}

}
