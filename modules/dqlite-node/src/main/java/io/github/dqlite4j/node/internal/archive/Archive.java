package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.node.archive.ArchiveStore;
import org.jspecify.annotations.Nullable;

/**
 * Reads an archive, and changes nothing in it. A cluster may write to it meanwhile.
 */
public final class Archive {

	private final ArchiveStore store;

	/**
	 * Name the archive in a store, which the caller closes.
	 */
	public Archive(ArchiveStore store) {
		this.store = store;
	}

	/**
	 * Return the identities of the clusters that have a history, oldest first. Those
	 * whose place in this order is lost come last.
	 */
	public List<String> historyIds() throws IOException {
		List<String> lost = HistoryName.lost(this.store);
		return Stream.concat(HistoryName.list(this.store).stream().map(HistoryName::id), lost.stream())
			.distinct()
			.toList();
	}

	/**
	 * Describe the histories from the names of their objects, oldest first.
	 */
	public List<History> histories() throws IOException {
		List<History> histories = new ArrayList<>();
		for (String id : historyIds()) {
			HistoryStore history = new HistoryStore(this.store, id);
			Catalog catalog = history.catalog();
			List<History.Span> spans = catalog.spans();
			int gaps = (int) spans.stream().filter((span) -> catalog.isRecordedGap(span.lastEntry() + 1)).count();
			histories.add(new History(id, spans, gaps, catalog.all().count(), catalog.all().mapToLong(Item::size).sum(),
					new Verification(history, catalog, Progress.NONE).findHoles()));
		}
		return histories;
	}

	/**
	 * Read all objects of a history. A recorded gap that a base has mended is no fault.
	 * @return a sentence for each fault
	 */
	public List<String> verify(String historyId, Progress progress) throws IOException {
		HistoryStore history = named(historyId);
		return new Verification(history, history.catalog(), progress).run();
	}

	/**
	 * Write the databases as they were at a moment. This takes 1 MB of memory for each GB
	 * of them.
	 * @param historyId the history, or {@code null} for the newest that had begun by then
	 * @param directory gets the files, and has none of them after a failure
	 * @throws UnreachableMomentException if the archive lacks what the moment needs
	 * @throws AmbiguousRestoreException if several histories or entries could be meant
	 */
	public Replayed replay(@Nullable String historyId, Moment moment, Path directory, Progress progress)
			throws IOException {
		List<String> warnings = new ArrayList<>();
		Files.createDirectories(directory);
		HistoryStore history = (historyId != null) ? named(historyId)
				: new HistoryChoice(this.store).choose(moment, directory, warnings);
		return new Replay(history, moment, directory, progress).run(warnings);
	}

	/**
	 * Say in a few words from where the cluster of a history had its first data.
	 */
	public String origin(String historyId) throws IOException {
		return new HistoryChoice(this.store).origin(historyId);
	}

	/**
	 * Return whether a history has neither a base nor commits.
	 * @param directory a place for downloads
	 */
	public boolean isBlank(String historyId, Path directory) throws IOException {
		return new HistoryStore(this.store, historyId).isBlank(directory);
	}

	/**
	 * Return the older clusters that are known to have run after a history had begun.
	 */
	public List<String> stillRunningAt(String history) throws IOException {
		List<HistoryName> names = HistoryName.list(this.store);
		HistoryName name = names.stream().filter((each) -> each.id().equals(history)).findFirst().orElse(null);
		return (name != null) ? new HistoryChoice(this.store).stillRunningAt(name, names) : List.of();
	}

	/**
	 * Return the histories that have gone on from the very end of one, if any of them has
	 * commits. There are none if its cluster is known to have run beside them.
	 * @param directory a place for downloads
	 */
	public List<String> successors(String historyId, Path directory) throws IOException {
		return new HistoryChoice(this.store).successors(historyId, directory);
	}

	private HistoryStore named(String id) throws IOException {
		List<String> ids = historyIds();
		if (!ids.contains(id)) {
			throw new UnreachableMomentException("The archive " + this.store + " has no history '" + id + "'. It has "
					+ (ids.isEmpty() ? "none" : String.join(", ", ids)) + ".", null);
		}
		return new HistoryStore(this.store, id);
	}

	/**
	 * Hears how far the reading has come.
	 */
	@FunctionalInterface
	public interface Progress {

		/**
		 * Ignores the reports.
		 */
		Progress NONE = (done, total) -> {
		};

		/**
		 * Take the stored bytes that have been read, and those of all needed objects.
		 */
		void report(long doneBytes, long totalBytes);

	}

}
