package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.databases.Increment;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.Seed;

/**
 * Fetches and decodes each object of a history, and looks for holes between them.
 */
final class Verification {

	private final HistoryStore history;

	private final Archive.Progress progress;

	private final List<String> faults = new ArrayList<>();

	private final Catalog catalog;

	/** The logs into which listed ones have been merged meanwhile. */
	private final List<Item> merged = new ArrayList<>();

	private long total;

	private long done;

	Verification(HistoryStore history, Catalog catalog, Archive.Progress progress) throws IOException {
		this.history = history;
		this.progress = progress;
		this.catalog = catalog;
		this.total = this.catalog.all().mapToLong(Item::size).sum();
	}

	List<String> run() throws IOException {
		// one at a time, because they are large
		for (Item base : this.catalog.bases()) {
			read(List.of(base));
		}
		read(this.catalog.gaps());
		read(this.catalog.logs());
		for (int i = 0; i < this.merged.size(); i++) {
			if (!this.catalog.logs().contains(this.merged.get(i))) {
				this.total += this.merged.get(i).size();
				read(List.of(this.merged.get(i)));
			}
		}
		return findHoles();
	}

	private void read(List<Item> items) throws IOException {
		try (Downloads downloads = new Downloads(this.history, items, temporaryDirectory())) {
			Item before = Item.of(Item.Kind.LOG, 0, 0, 0);
			for (Item item : items) {
				try {
					decode(item, downloads.next((bytes) -> this.progress.report(this.done + bytes, this.total)),
							before);
				}
				catch (HistoryStore.BadItemException ex) {
					if (!isMerged(ex) && !isPruned(item)) {
						this.faults.add(String.valueOf(ex.getMessage()));
					}
				}
				before = item;
				this.done += item.size();
				this.progress.report(this.done, this.total);
			}
		}
	}

	private void decode(Item item, CheckedFile file, Item before) throws IOException {
		if (item.isIncrement()) {
			Increment.verify(file);
		}
		else if (item.kind() == Item.Kind.BASE) {
			RaftDirectory.verifySnapshot(file.path());
		}
		else if (item.kind() == Item.Kind.LOG) {
			long mark = LogReader.read(item, file, before.last(), (entry, pages) -> true);
			if (item.first() <= before.last() + 1 && before.contradicts(mark)) {
				throw this.history.bad(item, Replay.DIVERGED);
			}
		}
	}

	private boolean isMerged(HistoryStore.BadItemException bad) throws IOException {
		if (bad.isMissing() && this.merged.stream().anyMatch((log) -> log.replaces(bad.item()))) {
			return true;
		}
		Optional<Item> log = this.history.mergedInto(bad);
		log.ifPresent(this.merged::add);
		return log.isPresent();
	}

	/**
	 * Return whether an item has expired since it was listed.
	 */
	private boolean isPruned(Item item) throws IOException {
		List<Item> bases = this.history.list(Item.Kind.BASE, 0);
		return !bases.isEmpty() && bases.get(0).last() > item.last();
	}

	/**
	 * Add the faults that need no download, and return all.
	 */
	List<String> findHoles() throws IOException {
		if (HistoryName.list(this.history.store()).stream().noneMatch((name) -> name.id().equals(this.history.id()))) {
			this.faults.add("The object in the folder 'histories' that names " + this.history.id() + " is missing.");
		}
		List<Item> usable = this.catalog.usableBases();
		if (usable.isEmpty() && !needsNoBase()) {
			this.faults.add("The history " + this.history.id() + " has no base.");
		}
		for (Item base : this.catalog.bases()) {
			// pruning deletes the oldest first, and may not have got to this one
			if (!usable.contains(base) && !usable.isEmpty() && base.last() > usable.get(0).last()) {
				this.faults.add("The object " + base.name(this.history.id()) + " builds on a base that is missing.");
			}
		}
		long reached = -1;
		for (Item base : usable) {
			if (base.last() > reached && !isPruned(base)) {
				reached = this.catalog.reach(base.last());
				if (reached < this.catalog.end() || reached == 0) {
					describeHole(reached);
				}
			}
		}
		return this.faults;
	}

	/**
	 * A cluster that was lost before it had uploaded a base must not fail all later
	 * checks.
	 */
	private boolean needsNoBase() throws IOException {
		Origin.Position source = Origin.of(this.history).restoredFrom().orElse(null);
		if (source == null) {
			return this.history.isBlank(temporaryDirectory());
		}
		return this.catalog.reach(Seed.INDEX) >= this.catalog.end() && HistoryName.list(this.history.store())
			.stream()
			.anyMatch((name) -> name.id().equals(source.history()));
	}

	private void describeHole(long reached) {
		String last = this.catalog.spans()
			.stream()
			.filter((span) -> span.lastEntry() == reached)
			.map((span) -> " The last moment before it is " + span.to() + ".")
			.collect(Collectors.joining());
		if (!this.catalog.isRecordedGap(reached + 1)) {
			this.faults.add("The object with entry " + (reached + 1) + " is missing." + last);
		}
		else if (this.catalog.usableBases().stream().noneMatch((base) -> base.last() > reached)) {
			this.faults.add("No base follows the gap at entry " + (reached + 1) + "." + last);
		}
	}

	private static Path temporaryDirectory() throws IOException {
		Path directory = Path.of(System.getProperty("java.io.tmpdir"));
		if (!Files.isWritable(directory)) {
			throw new IOException(
					"The temporary directory " + directory + " is not writable. Name another with -Djava.io.tmpdir.");
		}
		return directory;
	}

}
