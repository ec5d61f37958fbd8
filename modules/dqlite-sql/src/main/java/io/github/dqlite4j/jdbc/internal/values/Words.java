package io.github.dqlite4j.jdbc.internal.values;

import java.io.ByteArrayOutputStream;

/**
 * Capitalizes words. The engine knows no letters without a case, so the driver sends it
 * the characters of words, as {@code text_functions.h} describes.
 */
public final class Words {

	private static final byte[] CHARACTERS = findBounds();

	private Words() {
	}

	/**
	 * Return the bounds of the letters and digits.
	 */
	public static byte[] characters() {
		return CHARACTERS.clone();
	}

	private static byte[] findBounds() {
		ByteArrayOutputStream bounds = new ByteArrayOutputStream();
		boolean inside = false;
		for (int point = 0; point <= Character.MAX_CODE_POINT; point++) {
			if (inside != (Character.isAlphabetic(point) || Character.isDigit(point))) {
				inside = !inside;
				bounds.writeBytes(new byte[] { (byte) (point >> 16), (byte) (point >> 8), (byte) point });
			}
		}
		return bounds.toByteArray();
	}

	/**
	 * Return a text with the first letter of each word in upper case, and the others in
	 * lower case.
	 */
	public static String initcap(String text, Object characters) {
		byte[] bounds = (characters instanceof byte[] bytes) ? bytes : new byte[0];
		StringBuilder changed = new StringBuilder(text.length());
		boolean inWord = false;
		for (int given : text.codePoints().toArray()) {
			int point = Cases.map(given, !inWord);
			changed.appendCodePoint(point);
			inWord = isInClass(bounds, point);
		}
		return changed.toString();
	}

	private static boolean isInClass(byte[] bounds, int point) {
		int low = 0;
		for (int high = bounds.length / 3; low < high;) {
			int middle = (low + high) / 2;
			int at = 3 * middle;
			if (point < ((bounds[at] & 0xff) << 16 | (bounds[at + 1] & 0xff) << 8 | bounds[at + 2] & 0xff)) {
				high = middle;
			}
			else {
				low = middle + 1;
			}
		}
		return low % 2 == 1;
	}

}
