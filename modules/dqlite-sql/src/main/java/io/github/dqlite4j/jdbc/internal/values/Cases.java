package io.github.dqlite4j.jdbc.internal.values;

import java.sql.SQLException;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lower and upper case by the one-to-one mappings of Unicode 13, on every version of
 * Java, because the engine has those.
 */
public final class Cases {

	private static final Map<Boolean, String> changed = new ConcurrentHashMap<>();

	private Cases() {
	}

	/**
	 * Return the text in lower case.
	 */
	public static String lower(String text) {
		return map(text, false);
	}

	/**
	 * Return the text in upper case.
	 */
	public static String upper(String text) {
		return map(text, true);
	}

	/**
	 * Return the letters beyond ASCII that a mapping changes, in their order.
	 */
	public static String changedBeyondAscii(boolean upper) {
		return changed.computeIfAbsent(upper,
				(key) -> IntStream.range(0x80, 0x20000)
					.filter((point) -> map(point, upper) != point)
					.mapToObj(Character::toString)
					.collect(Collectors.joining()));
	}

	/**
	 * Like {@link #changedBeyondAscii}, as the content of a class of GLOB.
	 */
	public static String changedRanges(boolean upper) {
		BitSet letters = new BitSet();
		changedBeyondAscii(upper).codePoints().forEach(letters::set);
		StringBuilder ranges = new StringBuilder();
		for (int first = letters.nextSetBit(0); first >= 0; first = letters.nextSetBit(letters.nextClearBit(first))) {
			ranges.appendCodePoint(first);
			if (letters.get(first + 1)) {
				ranges.append('-').appendCodePoint(letters.nextClearBit(first) - 1);
			}
		}
		return ranges.toString();
	}

	static boolean isUpper(String name) throws SQLException {
		if (!name.equals("lower") && !name.equals("upper")) {
			throw Refusal.UNKNOWN_OPTION.of(name, null);
		}
		return name.equals("upper");
	}

	private static String map(String text, boolean upper) {
		StringBuilder mapped = new StringBuilder(text.length());
		text.codePoints().forEach((point) -> mapped.appendCodePoint(map(point, upper)));
		return mapped.toString();
	}

	static int map(int point, boolean upper) {
		int mapped = upper ? Character.toUpperCase(point) : Character.toLowerCase(point);
		return (mapped == point || isNewer(point) || isNewer(mapped)) ? point : mapped;
	}

	/**
	 * Return whether a code point is among the letters with a case that were added after
	 * Unicode 13.
	 */
	private static boolean isNewer(int point) {
		return point >= 0x1c89 && (point <= 0x1c8f || point == 0x2c2f || point == 0x2c5f || point == 0xa7c0
				|| point == 0xa7c1 || point >= 0xa7cb && point <= 0xa7f4 || point >= 0x10570 && point <= 0x105bf
				|| point >= 0x10d40 && point <= 0x10d8f || point >= 0x16ea0 && point <= 0x16edf);
	}

}
