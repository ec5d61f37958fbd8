package io.github.dqlite4j.jdbc.internal.values;

import java.sql.SQLException;
import java.util.Arrays;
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

	/**
	 * The starts and ends of ranges that were full in Unicode 13, and have all its
	 * letters with a case. Unicode neither makes nor breaks a pair among characters that
	 * exist, so every Java maps these alike.
	 */
	private static final int[] KNOWN = { 0x41, 0x378, 0x37b, 0x380, 0x386, 0x38b, 0x38c, 0x38d, 0x38e, 0x3a2, 0x3a3,
			0x530, 0x531, 0x557, 0x561, 0x587, 0x10a0, 0x10c6, 0x10c7, 0x10c8, 0x10cd, 0x10ce, 0x10d0, 0x1100, 0x13a0,
			0x13f6, 0x13f8, 0x13fe, 0x1c80, 0x1c89, 0x1c90, 0x1cbb, 0x1cbd, 0x1cc0, 0x1d79, 0x1f16, 0x1f18, 0x1f1e,
			0x1f20, 0x1f46, 0x1f48, 0x1f4e, 0x1f51, 0x1f58, 0x1f59, 0x1f5a, 0x1f5b, 0x1f5c, 0x1f5d, 0x1f5e, 0x1f5f,
			0x1f7e, 0x1f80, 0x1fb4, 0x1fb8, 0x1fc4, 0x1fc8, 0x1fd2, 0x1fd8, 0x1fdc, 0x1fe0, 0x1fed, 0x1ff3, 0x1ff4,
			0x1ff8, 0x1ffd, 0x2126, 0x2185, 0x24b6, 0x24ea, 0x2c00, 0x2c2f, 0x2c30, 0x2c5f, 0x2c60, 0x2cf4, 0x2d00,
			0x2d26, 0x2d27, 0x2d28, 0x2d2d, 0x2d2e, 0xa640, 0xa69c, 0xa722, 0xa7c0, 0xa7c2, 0xa7cb, 0xa7f5, 0xa7f7,
			0xab53, 0xab54, 0xab70, 0xabc0, 0xff21, 0xff5b, 0x10400, 0x10450, 0x104b0, 0x104d4, 0x104d8, 0x104fc,
			0x10c80, 0x10cb3, 0x10cc0, 0x10cf3, 0x118a0, 0x118e0, 0x16e40, 0x16e80, 0x1e900, 0x1e944 };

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
	 * Return a text in which each occurrence of a part, in any case, is spelled like the
	 * part. A search in the result then ignores the case.
	 */
	public static String respell(String text, String part) {
		// no mapping changes the length of a text
		String folded = lower(text);
		String wanted = lower(part);
		StringBuilder respelled = new StringBuilder(text);
		int at = part.isEmpty() ? -1 : folded.indexOf(wanted);
		while (at >= 0) {
			respelled.replace(at, at + part.length(), part);
			at = folded.indexOf(wanted, at + part.length());
		}
		return respelled.toString();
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
		return (mapped != point && isKnown(point) && isKnown(mapped)) ? mapped : point;
	}

	private static boolean isKnown(int point) {
		int index = Arrays.binarySearch(KNOWN, point);
		return ((index >= 0) ? index : -index - 2) % 2 == 0;
	}

}
