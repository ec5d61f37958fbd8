package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

import io.github.dqlite4j.node.archive.ArchiveStore;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the history for a restore that names none. A newer history replaces an older
 * one only if the older cluster had ended by then. A restore after a loss and a rehearsal
 * beside production look the same at first. They differ in that production goes on: it
 * commits again, or its {@link OverlapWatch} leaves a note.
 */
final class HistoryChoice {

	static final String HOW_TO_NAME = "Name the history: add --history ID to 'dqlite restore', or set restore of a"
			+ " node to latest@ID or TIME@ID.";

	private final ArchiveStore store;

	/** How far two histories were compared by their times, to spare long listings. */
	private final Map<List<String>, Long> compared = new HashMap<>();

	HistoryChoice(ArchiveStore store) {
		this.store = store;
	}

	/**
	 * Return the newest history that had begun at a moment.
	 * @param directory a place for downloads
	 * @throws AmbiguousRestoreException if another one could be meant
	 */
	HistoryStore choose(Moment moment, Path directory, List<String> warnings) throws IOException {
		List<HistoryName> names = new ArrayList<>(HistoryName.list(this.store));
		List<String> lost = HistoryName.lost(this.store);
		if (names.isEmpty() && lost.size() == 1) {
			warnings
				.add("The folder 'histories' of the archive has lost its object. Check what deletes from the store.");
			return new HistoryStore(this.store, lost.get(0));
		}
		if (!lost.isEmpty()) {
			throw new UnreachableMomentException("The folder 'histories' of " + this.store + " lacks the object for "
					+ String.join(" and ", lost) + ", so the order of the histories is unknown. " + HOW_TO_NAME, null);
		}
		if (names.isEmpty()) {
			throw new UnreachableMomentException("There is no archive in " + this.store + ". Check the URL.", null);
		}
		Instant time = moment.time();
		HistoryName chosen = newestAt(names, time);
		while (names.size() > 1 && history(chosen).isBlank(directory)
				&& Origin.of(history(chosen)).restoredFrom().isEmpty()) {
			warnings.add("The history " + chosen.id() + " has neither a base nor commits, and was passed over.");
			names.remove(chosen);
			chosen = newestAt(names, time);
		}
		List<String> rivals = stillRunningAt(chosen, names);
		if (!rivals.isEmpty()) {
			throw ambiguous(moment, names,
					"the cluster " + String.join(" and ", rivals) + " went on after " + chosen.id() + " had begun");
		}
		if (time != null && names.size() > 1 && clocksDisagree(chosen, names, Micros.of(time))) {
			throw ambiguous(moment, names, "the times of its histories overlap, as after a wrong clock");
		}
		return history(chosen);
	}

	private static HistoryName newestAt(List<HistoryName> names, @Nullable Instant time) {
		return names.stream()
			.filter((name) -> time == null || name.begun() <= Micros.of(time))
			.reduce(names.get(0), (older, newer) -> newer);
	}

	/**
	 * Return the older clusters that are known to have run after a history had begun.
	 */
	List<String> stillRunningAt(HistoryName newer, List<HistoryName> names) throws IOException {
		List<HistoryName> earlier = names.subList(0, names.indexOf(newer));
		if (earlier.isEmpty()) {
			return List.of();
		}
		Origin origin = Origin.of(history(newer));
		List<String> running = new ArrayList<>();
		for (HistoryName older : earlier) {
			if (Origin.of(history(older)).ranBeside(newer.id()) || hasCommittedSince(history(older), newer, origin)) {
				running.add(older.id());
			}
		}
		return running;
	}

	/**
	 * A history also succeeds one through others, as when a volume is missing for two
	 * boots, and nothing is committed in the first.
	 * @see Archive#successors
	 */
	List<String> successors(String id, Path directory) throws IOException {
		HistoryStore own = new HistoryStore(this.store, id);
		List<HistoryName> later = HistoryName.list(this.store)
			.stream()
			.dropWhile((name) -> !name.id().equals(id))
			.skip(1)
			.toList();
		List<String> successors = new ArrayList<>();
		boolean hasCommits = false;
		for (HistoryName newer : later) {
			Origin origin = Origin.of(history(newer));
			Origin.Position source = origin.restoredFrom().orElse(null);
			boolean continuesOwn = source != null && source.history().equals(id)
					&& own.list(Item.Kind.LOG, source.entry() + 1).stream().noneMatch(Item::hasData);
			if ((continuesOwn || origin.parent().filter(successors::contains).isPresent())
					&& !Origin.of(own).ranBeside(newer.id())) {
				successors.add(newer.id());
				hasCommits = hasCommits || history(newer).hasCommits(directory);
			}
		}
		return hasCommits ? successors : List.of();
	}

	private boolean hasCommittedSince(HistoryStore older, HistoryName newer, Origin origin) throws IOException {
		List<String> pair = List.of(older.id(), newer.id());
		if (origin.describe().isEmpty() && origin.endOf(older.id()).isPresent()) {
			// it was not founded from this archive, and may have run long before it wrote
			// here
			long first = times(newer).findFirst().orElse(newer.begun());
			if (older.tail().logs().stream().anyMatch((log) -> log.latest() > first)) {
				return true;
			}
		}
		Long end = origin.endOf(older.id()).orElse(this.compared.get(pair));
		if (end != null) {
			return older.list(Item.Kind.LOG, end + 1).stream().anyMatch(Item::hasData);
		}
		// without a note, only the clocks can tell
		Catalog tail = older.tail();
		if (tail.logs().stream().anyMatch((log) -> log.latest() > newer.begun())) {
			return true;
		}
		this.compared.put(pair, tail.end());
		return false;
	}

	/**
	 * A cluster that is restored on Wednesday under last month's date seems to have begun
	 * before Monday. That shows in an older history with later times. One that is
	 * restored under next year's date seems not to have begun, but has commits that the
	 * chosen history lacks.
	 */
	private boolean clocksDisagree(HistoryName chosen, List<HistoryName> names, long time) throws IOException {
		long[] own = times(chosen).toArray();
		long reached = LongStream.of(own).filter((each) -> each <= time).reduce(chosen.begun(), Math::max);
		boolean goesOn = LongStream.of(own).anyMatch((each) -> each > time);
		int place = names.indexOf(chosen);
		for (HistoryName older : names.subList(0, place)) {
			if (times(older).anyMatch((each) -> each > Math.min(time, reached + CommitTimes.SKEW))) {
				return true;
			}
		}
		for (HistoryName newer : names.subList(place + 1, names.size())) {
			if (!goesOn && newer.begun() - CommitTimes.SKEW > time
					&& history(newer).list(Item.Kind.LOG, 0)
						.stream()
						.anyMatch((log) -> log.latest() > reached && log.earliest() <= time)) {
				return true;
			}
		}
		return false;
	}

	private LongStream times(HistoryName name) throws IOException {
		return history(name).list(Item.Kind.LOG, 0)
			.stream()
			.filter(Item::hasData)
			.flatMapToLong((log) -> LongStream.of(log.earliest(), log.latest()));
	}

	private AmbiguousRestoreException ambiguous(Moment moment, List<HistoryName> names, String reason)
			throws IOException {
		StringBuilder text = new StringBuilder("The restore of " + this.store + " to " + moment + " is ambiguous: "
				+ reason + ". The histories are:\n");
		for (HistoryName name : names) {
			OptionalLong last = times(name).reduce((older, newer) -> newer);
			text.append("  " + name.id() + ": " + origin(name.id()) + ", begun " + Micros.instant(name.begun())
					+ (last.isPresent() ? ", last commit " + Micros.instant(last.getAsLong()) : ", no commits") + "\n");
		}
		return new AmbiguousRestoreException(text + HOW_TO_NAME);
	}

	/**
	 * Say in a few words from where a cluster had its first data.
	 */
	String origin(String id) throws IOException {
		boolean isFirst = HistoryName.list(this.store).stream().limit(1).anyMatch((name) -> name.id().equals(id));
		return Origin.of(new HistoryStore(this.store, id))
			.describe()
			.orElse(isFirst ? "the first in this archive" : "of unknown origin");
	}

	private HistoryStore history(HistoryName name) {
		return new HistoryStore(this.store, name.id());
	}

}
