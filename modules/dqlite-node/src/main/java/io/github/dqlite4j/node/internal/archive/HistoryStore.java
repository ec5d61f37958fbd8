package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.Seed;

/**
 * The objects of one history.
 *
 * @param store the store
 * @param id the identity of the cluster that writes it
 */
record HistoryStore(ArchiveStore store, String id) {

	private static final int DOWNLOADS = 2;

	/**
	 * Return the items that end with an entry or later, ordered by their ends.
	 */
	List<Item> list(Item.Kind kind, long from) throws IOException {
		List<Item> items = new ArrayList<>();
		this.store.list(kind.folder(this.id), Item.digits(from),
				(name, size) -> Item.parse(kind, name, size).ifPresent(items::add));
		items.sort(Comparator.comparingLong(Item::last).thenComparingLong(Item::latest));
		return items;
	}

	/**
	 * List everything. The log comes last, so that it reaches each base also while a
	 * cluster writes.
	 */
	Catalog catalog() throws IOException {
		return new Catalog(list(Item.Kind.BASE, 0), list(Item.Kind.GAP, 0), list(Item.Kind.LOG, 0));
	}

	/**
	 * List the bases, and the log after the newest usable one.
	 */
	Catalog tail() throws IOException {
		List<Item> bases = list(Item.Kind.BASE, 0);
		long newest = new Catalog(bases, List.of(), List.of()).baseFor(Long.MAX_VALUE).map(Item::last).orElse(0L);
		return new Catalog(bases, List.of(), list(Item.Kind.LOG, newest));
	}

	/**
	 * Fetch a log into a directory, and return its entries that change a database.
	 */
	List<Entry> commits(Item log, Path directory) throws IOException {
		List<Entry> entries = new ArrayList<>();
		try (Downloads downloads = new Downloads(this, List.of(log), directory)) {
			LogReader.read(log, downloads.next(), log.first() - 1, (entry, pages) -> entries.add(entry));
		}
		return entries.stream().filter(Entry::hasData).toList();
	}

	/**
	 * Return whether the cluster has left no base, and no commit but that of its
	 * identity.
	 * @param directory a place for downloads
	 */
	boolean isBlank(Path directory) throws IOException {
		if (!list(Item.Kind.BASE, 0).isEmpty()) {
			return false;
		}
		Catalog catalog = catalog();
		return catalog.reach(Seed.INDEX) >= catalog.end() && !hasCommits(directory);
	}

	/**
	 * Return whether the log has a commit besides that of the cluster's identity, or may
	 * have one in an object that is damaged.
	 * @param directory a place for downloads
	 */
	boolean hasCommits(Path directory) throws IOException {
		try {
			for (Item log : list(Item.Kind.LOG, 0)) {
				if (!commits(log, directory).stream().map(Entry::database).allMatch(Replay.CLUSTER_DATABASE::equals)) {
					return true;
				}
			}
			return false;
		}
		catch (BadItemException ex) {
			return true;
		}
	}

	/**
	 * Return the log into which a missing one has been merged since it was listed.
	 */
	Optional<Item> mergedInto(BadItemException bad) throws IOException {
		return bad.isMissing()
				? list(Item.Kind.LOG, bad.item().last()).stream().filter((log) -> log.replaces(bad.item())).findFirst()
				: Optional.empty();
	}

	/**
	 * Store an item, and return it with its checksum and size.
	 */
	Item put(Item item, CheckedFile content) throws IOException {
		Item sealed = item.sealed(this.id, content);
		putSealed(sealed, content);
		return sealed;
	}

	void putSealed(Item sealed, CheckedFile content) throws IOException {
		this.store.put(sealed.name(this.id), content.path());
	}

	/**
	 * Fetch an item, and compare its checksum. A wrong one may be the fault of the line
	 * or of the local disk, so the object is only blamed after a second download.
	 * @return the file, to read what was compared
	 * @throws BadItemException if it is missing or damaged
	 */
	CheckedFile get(Item item, Path file) throws IOException {
		for (int attempt = 0; attempt < DOWNLOADS; attempt++) {
			// a store would create a file that others can read
			CheckedFile.create(file).close();
			try {
				this.store.get(item.name(this.id), file);
			}
			catch (NoSuchFileException ex) {
				throw new BadItemException(item, describe(item, "is missing"), true);
			}
			CRC32C crc = item.beginChecksum(this.id);
			CheckedFile content = CheckedFile.of(file, crc::update);
			if ((int) crc.getValue() == item.checksum()) {
				return content;
			}
			Files.delete(file);
		}
		throw bad(item, "is damaged: its checksum is wrong");
	}

	void delete(Item item) throws IOException {
		this.store.delete(item.name(this.id));
	}

	BadItemException bad(Item item, String what) {
		return new BadItemException(item, describe(item, what), false);
	}

	private String describe(Item item, String what) {
		return "The object " + item.name(this.id) + " " + what + ".";
	}

	/**
	 * Thrown for an object that is of no use, though the store works.
	 */
	static final class BadItemException extends IOException {

		private static final long serialVersionUID = 1L;

		private final transient Item item;

		private final boolean isMissing;

		private BadItemException(Item item, String message, boolean isMissing) {
			super(message);
			this.item = item;
			this.isMissing = isMissing;
		}

		boolean isMissing() {
			return this.isMissing;
		}

		Item item() {
			return this.item;
		}

	}

}
