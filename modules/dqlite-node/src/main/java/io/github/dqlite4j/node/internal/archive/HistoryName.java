package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.spool.Spool;

/**
 * The object that announces a history, before its other objects. Another precedes the
 * first object of each later format. Earlier releases refuse the whole archive from then
 * on.
 *
 * @param number one more than that of the newest history at the time, so that no clock
 * decides their order
 * @param id the identity of the cluster
 * @param begun when the cluster got that identity
 */
record HistoryName(long number, String id, long begun) {

	private static final String FOLDER = "histories";

	static final int FIRST_FORMAT = 1;

	/** Has large transactions and incremental bases. */
	static final int PARTS_FORMAT = 3;

	/** Has changed bytes in place of whole pages. */
	static final int CHANGES_FORMAT = 4;

	private static final Pattern NAME = Pattern.compile("(\\d{16})-([0-9a-f]{16})-(\\d{1,18})\\.archive-(\\d+)");

	/**
	 * Return the histories, oldest first.
	 */
	static List<HistoryName> list(ArchiveStore store) throws IOException {
		Map<String, HistoryName> histories = new LinkedHashMap<>();
		for (Matcher name : objects(store)) {
			if (Stream.of(FIRST_FORMAT, PARTS_FORMAT, CHANGES_FORMAT).noneMatch((known) -> hasFormat(name, known))) {
				throw new IOException("The history " + name.group(2) + " in " + store + " has the format "
						+ name.group(4) + ", but this release knows only those up to " + CHANGES_FORMAT
						+ ". Use a newer release");
			}
			histories.putIfAbsent(name.group(2),
					new HistoryName(Long.parseLong(name.group(1)), name.group(2), Long.parseLong(name.group(3))));
		}
		return List.copyOf(histories.values());
	}

	private static boolean hasFormat(Matcher name, int format) {
		return name.group(4).equals(Integer.toString(format));
	}

	private static List<Matcher> objects(ArchiveStore store) throws IOException {
		List<String> names = new ArrayList<>();
		store.list(FOLDER, "", (name, size) -> names.add(name));
		return names.stream().sorted().map(NAME::matcher).filter(Matcher::matches).toList();
	}

	/**
	 * Return the histories that have objects, but whose announcement is lost. It is their
	 * oldest object, so a rule of a bucket that expires objects takes it first.
	 */
	static List<String> lost(ArchiveStore store) throws IOException {
		List<String> folders = new ArrayList<>();
		store.list("", "", (name, size) -> folders.add(name));
		list(store).forEach((known) -> folders.remove(known.id + "/"));
		List<String> lost = new ArrayList<>();
		for (String folder : folders.stream().filter((name) -> name.matches("[0-9a-f]{16}/")).sorted().toList()) {
			HistoryStore history = new HistoryStore(store, folder.replace("/", ""));
			if (history.tail().all().findAny().isPresent()) {
				lost.add(history.id());
			}
		}
		return lost;
	}

	/**
	 * Announce a history unless that has been done, and return its name.
	 * @param newest the newest format that the objects of a history may have, if it has
	 * lost its name
	 */
	static HistoryName announce(HistoryStore history, long begun, Spool spool, int newest) throws IOException {
		List<HistoryName> known = list(history.store());
		HistoryName found = known.stream().filter((each) -> each.id.equals(history.id())).findAny().orElse(null);
		if (found != null) {
			return found;
		}
		List<String> others = lost(history.store()).stream().filter((id) -> !id.equals(history.id())).toList();
		if (known.isEmpty() && others.size() == 1) {
			// it came before this one, and the next restore must know that
			new HistoryName(0, others.get(0), 0).put(history.store(), spool, FIRST_FORMAT);
		}
		boolean isNew = history.tail().all().findAny().isEmpty();
		if (!known.isEmpty() && isNew) {
			Origin.noteEnds(history, known, spool.temporary());
		}
		long number = known.stream().mapToLong(HistoryName::number).max().orElse(0) + 1;
		HistoryName name = new HistoryName(number, history.id(), begun);
		name.put(history.store(), spool, isNew ? FIRST_FORMAT : newest);
		return name;
	}

	/**
	 * Announce a later format, before an object that needs it. The store may have been
	 * emptied since the last one.
	 */
	static void announceFormat(HistoryStore history, long begun, Spool spool, int format) throws IOException {
		if (objects(history.store()).stream()
			.noneMatch((name) -> name.group(2).equals(history.id()) && hasFormat(name, format))) {
			announce(history, begun, spool, FIRST_FORMAT).put(history.store(), spool, format);
		}
	}

	private void put(ArchiveStore store, Spool spool, int format) throws IOException {
		Path file = spool.temporary();
		try {
			Files.writeString(file, "The dqlite cluster " + this.id + " has an archive here.\n");
			store.put(FOLDER + "/" + Item.digits(this.number) + "-" + this.id + "-" + this.begun + ".archive-" + format,
					file);
		}
		finally {
			spool.discard(file);
		}
	}

}
