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

/**
 * The object that announces a history, once that has a base.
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
	 * Announce a history unless that has been done.
	 */
	static void announce(HistoryStore history, long begun, Path scratch) throws IOException {
		List<HistoryName> known = list(history.store());
		if (known.stream().noneMatch((each) -> each.id.equals(history.id()))) {
			long number = known.stream().mapToLong(HistoryName::number).max().orElse(0) + 1;
			Files.writeString(scratch, "The dqlite cluster " + history.id() + " has an archive here.\n");
			history.store()
				.put(FOLDER + "/" + Item.digits(number) + "-" + history.id() + "-" + begun + ".archive-" + FORMAT,
						scratch);
		}
	}

}
