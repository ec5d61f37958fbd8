package io.github.dqlite4j.benchmarks.wide;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.github.dqlite4j.benchmarks.Arguments;
import io.github.dqlite4j.benchmarks.wide.seen.Seen;
import io.github.dqlite4j.benchmarks.wide.unseen.Unseen;
import org.jspecify.annotations.Nullable;

/**
 * The command line of the {@link WideBenchmark}.
 *
 * @param script starts PostgreSQL; without one, dqlite runs alone
 * @param single whether each side has one server
 * @param sizes the rows of the largest table
 * @param entries the chosen work, in the order of the groups
 * @param time the time for each row
 * @param warmUp the longest time for each API in which the JVMs compile
 */
record WideOptions(@Nullable String script, boolean single, List<Integer> sizes, List<Entry> entries, Duration time,
		Duration warmUp) {

	static final String SEEN = "seen";

	static final String UNSEEN = "unseen";

	static final String USAGE = """
			Options:
			  --groups LIST      some of lookups, pages, searches, dashboards, reports, results, new, r2dbc,
			                     writes, transactions (all)
			  --rows LIST        only the work whose name contains one of these texts
			  --sizes LIST       the rows of the largest table (10000,1000000)
			  --sets LIST        seen, unseen or both (seen)
			  --seconds N        about how long each row is measured, on both sides together (0.5)
			  --warm-up N        the most seconds for the JVMs to compile the code of each API (5)
			  --nodes N          3, or 1 for a node in this JVM beside a single PostgreSQL (3)
			  --postgresql FILE  the script that starts PostgreSQL, or none (build/run-postgresql.sh)
			""";

	static WideOptions of(Arguments arguments) {
		String script = arguments.last("--postgresql", "build/run-postgresql.sh");
		List<Integer> sizes = arguments.list("--sizes", "10000,1000000").stream().map(WideOptions::size).toList();
		return new WideOptions(script.equals("none") ? null : script,
				arguments.choices("--nodes", "3", List.of("1", "3")).getLast().equals("1"),
				sizes.stream().distinct().toList(), entries(arguments), seconds(arguments.positive("--seconds", 0.5)),
				seconds(arguments.positive("--warm-up", 5)));
	}

	private static int size(String text) {
		if (!text.matches("[1-9]\\d{3,7}")) {
			throw Arguments.invalid("--sizes", text, "whole numbers from 1000 to 99999999");
		}
		return Integer.parseInt(text);
	}

	private static Duration seconds(double seconds) {
		return Duration.ofNanos((long) (seconds * 1e9));
	}

	private static List<Entry> entries(Arguments arguments) {
		List<String> known = Stream.of(Group.values()).map(Group::toString).toList();
		List<String> groups = arguments.choices("--groups", String.join(",", known), known);
		List<String> sets = arguments.choices("--sets", SEEN, List.of(SEEN, UNSEEN));
		List<String> texts = arguments.list("--rows", "");
		List<Entry> entries = new ArrayList<>();
		for (Group group : Group.values()) {
			for (String set : groups.contains(group.toString()) ? sets : List.<String>of()) {
				(set.equals(SEEN) ? Seen.kinds(group) : Unseen.kinds(group)).stream()
					.filter((kind) -> texts.stream().anyMatch((text) -> lower(kind.name()).contains(lower(text))))
					.forEach((kind) -> entries.add(new Entry(set, group, kind)));
			}
		}
		if (entries.isEmpty()) {
			throw Arguments.invalid("--rows", String.join(",", texts), "a part of the name of a row in these groups");
		}
		// concurrent writers leave other keys on each side, which a later reader would
		// see
		entries.sort(Comparator.comparing(Entry::group).thenComparing((entry) -> entry.kind().check() != null));
		return entries;
	}

	private static String lower(String text) {
		return text.toLowerCase(Locale.ROOT);
	}

	/**
	 * A kind of work, and where it belongs.
	 *
	 * @param set {@code seen} or {@code unseen}
	 * @param group its group
	 * @param kind the work
	 */
	record Entry(String set, Group group, Kind kind) {

	}

}
