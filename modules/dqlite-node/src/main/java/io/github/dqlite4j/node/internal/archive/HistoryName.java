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

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.log.Spool;

/**
 * The object that announces a history, before its other objects.
 *
 * @param number one more than that of the newest history at the time, so that no clock
 * decides their order
 * @param id the identity of the cluster
 * @param begun when the cluster got that identity
 */
record HistoryName(long number, String id, long begun) {

	private static final String FOLDER = "histories";

	private static final String FORMAT = "1";

	private static final Pattern NAME = Pattern.compile("(\\d{16})-([0-9a-f]{16})-(\\d{1,18})\\.archive-(\\d+)");

	/**
	 * Return the histories, oldest first.
	 */
	static List<HistoryName> list(ArchiveStore store) throws IOException {
		List<String> names = new ArrayList<>();
		store.list(FOLDER, "", (name, size) -> names.add(name));
		Map<String, HistoryName> histories = new LinkedHashMap<>();
		for (Matcher name : names.stream().sorted().map(NAME::matcher).filter(Matcher::matches).toList()) {
			if (!name.group(4).equals(FORMAT)) {
				throw new IOException("The history " + name.group(2) + " in " + store + " has the format "
						+ name.group(4) + ", but this release knows only " + FORMAT + ". Use a newer release");
			}
			histories.putIfAbsent(name.group(2),
					new HistoryName(Long.parseLong(name.group(1)), name.group(2), Long.parseLong(name.group(3))));
		}
		return List.copyOf(histories.values());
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
	 * Announce a history unless that has been done.
	 */
	static void announce(HistoryStore history, long begun, Spool spool) throws IOException {
		List<HistoryName> known = list(history.store());
		if (known.stream().anyMatch((each) -> each.id.equals(history.id()))) {
			return;
		}
		List<String> others = lost(history.store()).stream().filter((id) -> !id.equals(history.id())).toList();
		if (known.isEmpty() && others.size() == 1) {
			// it came before this one, and the next restore must know that
			new HistoryName(0, others.get(0), 0).put(history.store(), spool);
		}
		if (!known.isEmpty() && history.tail().all().findAny().isEmpty()) {
			Origin.noteEnds(history, known, spool.temporary());
		}
		long number = known.stream().mapToLong(HistoryName::number).max().orElse(0) + 1;
		new HistoryName(number, history.id(), begun).put(history.store(), spool);
	}

	private void put(ArchiveStore store, Spool spool) throws IOException {
		Path file = spool.temporary();
		try {
			Files.writeString(file, "The dqlite cluster " + this.id + " has an archive here.\n");
			store.put(FOLDER + "/" + Item.digits(this.number) + "-" + this.id + "-" + this.begun + ".archive-" + FORMAT,
					file);
		}
		finally {
			spool.discard(file);
		}
	}

}
