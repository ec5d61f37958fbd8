package io.github.dqlite4j.jdbc.internal.values;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;

/**
 * The texts under which an index on SQLite's {@code lower} or {@code upper}, which only
 * know ASCII, holds the rows that {@link Cases} folds to a given text.
 */
public final class Spellings {

	private static final int MOST_LISTED = 512;

	private static final int LAST_WITH_CASE = 0x1ffff;

	private static final Map<Integer, List<Integer>> LOWER = sources(false);

	private static final Map<Integer, List<Integer>> UPPER = sources(true);

	/**
	 * For each position, the code points that may be there, in ascending order.
	 */
	private final List<List<Integer>> choices = new ArrayList<>();

	private int count = 1;

	/**
	 * Find the spellings of a text that was folded by {@code lower} or {@code upper}.
	 */
	public Spellings(String folded, String function) throws SQLException {
		boolean upper = Cases.isUpper(function);
		for (int point : folded.codePoints().toArray()) {
			List<Integer> choice = new ArrayList<>((upper ? UPPER : LOWER).getOrDefault(point, List.of()));
			if (Cases.map(point, upper) == point) {
				choice.add(point);
			}
			choice.sort(null);
			this.choices.add(choice);
			this.count = Math.min(this.count * choice.size(), MOST_LISTED + 1);
		}
	}

	private static Map<Integer, List<Integer>> sources(boolean upper) {
		Map<Integer, List<Integer>> sources = new HashMap<>();
		for (int point = 0x80; point <= LAST_WITH_CASE; point++) {
			int mapped = Cases.map(point, upper);
			if (mapped != point) {
				sources.computeIfAbsent(mapped, (key) -> new ArrayList<>()).add(point);
			}
		}
		return sources;
	}

	/**
	 * Return the spellings as a JSON array, which is empty if there are too many.
	 */
	public String json() {
		StringJoiner array = new StringJoiner(",", "[", "]");
		for (int index = 0; this.count <= MOST_LISTED && index < this.count; index++) {
			StringBuilder text = new StringBuilder("\"");
			int period = this.count;
			for (List<Integer> choice : this.choices) {
				period /= choice.size();
				int point = choice.get(index / period % choice.size());
				if (point < ' ' || point == '"' || point == '\\') {
					text.append("\\u00%02x".formatted(point));
				}
				else {
					text.appendCodePoint(point);
				}
			}
			array.add(text.append('"'));
		}
		return array.toString();
	}

	/**
	 * Return the greatest or the least spelling, or {@code null} if {@link #json} lists
	 * them all.
	 */
	public @Nullable String bound(boolean greatest) {
		if (this.count <= MOST_LISTED) {
			return null;
		}
		StringBuilder text = new StringBuilder();
		this.choices.forEach((choice) -> text.appendCodePoint(choice.get(greatest ? choice.size() - 1 : 0)));
		return text.toString();
	}

}
