package io.github.dqlite4j.node.internal.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the pages of a snapshot that have a wrong checksum or can't be read, and
 * remembers the first ones of each database.
 */
final class DamagedPages {

	private static final int MOST_NAMED = 10;

	private final Map<String, Long> counts = new TreeMap<>();

	private final Map<String, List<Long>> named = new TreeMap<>();

	void add(String database, long number) {
		List<Long> first = this.named.computeIfAbsent(database, (name) -> new ArrayList<>());
		if (this.counts.merge(database, 1L, Long::sum) <= MOST_NAMED) {
			first.add(number);
		}
	}

	boolean isEmpty() {
		return this.counts.isEmpty();
	}

	/**
	 * Return a sentence for each database.
	 */
	List<String> describe(String snapshot) {
		List<String> sentences = new ArrayList<>();
		this.counts.forEach((database,
				count) -> sentences.add("In " + snapshot + ", " + subject(database) + " has "
						+ ((count == 1) ? "a damaged page" : count + " damaged pages") + " in the file "
						+ RaftDirectory.PAGES + ": "
						+ this.named.getOrDefault(database, List.of())
							.stream()
							.map(String::valueOf)
							.collect(Collectors.joining(", "))
						+ ((count > MOST_NAMED) ? " and " + (count - MOST_NAMED) + " more." : ".")));
		return sentences;
	}

	private static String subject(String name) {
		return RaftDirectory.isDraft(name) ? "a large transaction of the database "
				+ name.substring(0, name.length() - RaftDirectory.DRAFT.length()) : "the database " + name;
	}

}
