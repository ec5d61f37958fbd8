package io.github.dqlite4j.jdbc.internal.values;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Tests whether a document of JSON contains another one, as PostgreSQL does. This is the
 * development node's twin of the engine's {@code json_containment.c}.
 */
public final class JsonContainment {

	private static final int LARGEST_EXPONENT = 1_000_000_000;

	private final String text;

	private int position;

	private JsonContainment(String text) {
		this.text = text;
	}

	/**
	 * Return 1 or 0, or {@code null} unless both values are texts with valid JSON.
	 */
	public static @Nullable Long test(Object document, Object part) {
		Object whole = read(document);
		Object sought = read(part);
		if (whole == null || sought == null) {
			return null;
		}
		// only at the top, an array contains a scalar that is in no array
		return contains(whole, (whole instanceof List && sought instanceof String) ? List.of(sought) : sought) ? 1L
				: 0L;
	}

	private static boolean contains(@Nullable Object whole, Object sought) {
		if (whole instanceof Map<?, ?> object && sought instanceof Map<?, ?> members) {
			for (Map.Entry<?, ?> member : members.entrySet()) {
				if (!contains(object.get(member.getKey()), member.getValue())) {
					return false;
				}
			}
			return true;
		}
		if (whole instanceof List<?> array && sought instanceof List<?> items) {
			for (Object item : items) {
				if (!hasItem(array, item)) {
					return false;
				}
			}
			return true;
		}
		return sought.equals(whole);
	}

	private static boolean hasItem(List<?> array, Object sought) {
		for (Object item : array) {
			if (contains(item, sought)) {
				return true;
			}
		}
		return false;
	}

	private static @Nullable Object read(Object value) {
		return (value instanceof String text && JsonSyntax.isValid(text)) ? new JsonContainment(text).value() : null;
	}

	/**
	 * Read a map, a list, or a scalar in the one spelling of its value.
	 */
	private Object value() {
		if (take('{')) {
			Map<Object, Object> members = new HashMap<>();
			while (!take('}')) {
				members.put(value(), value());
			}
			return members;
		}
		if (take('[')) {
			List<Object> items = new ArrayList<>();
			while (!take(']')) {
				items.add(value());
			}
			return items;
		}
		if (take('"')) {
			return string();
		}
		int start = this.position;
		while (this.position < this.text.length() && " \t\n\r,]}".indexOf(this.text.charAt(this.position)) < 0) {
			this.position++;
		}
		String word = this.text.substring(start, this.position);
		return Character.isLetter(word.charAt(0)) ? word : number(word);
	}

	/**
	 * The text is valid, so commas and colons count as blanks.
	 */
	private boolean take(char expected) {
		while (" \t\n\r,:".indexOf(this.text.charAt(this.position)) >= 0) {
			this.position++;
		}
		boolean found = this.text.charAt(this.position) == expected;
		this.position += found ? 1 : 0;
		return found;
	}

	private String string() {
		int start = this.position;
		while (this.text.charAt(this.position) != '"') {
			this.position += (this.text.charAt(this.position) == '\\') ? 2 : 1;
		}
		return '"' + JsonSyntax.unescaped(this.text, start, this.position++);
	}

	/**
	 * Write both {@code 12.50} and {@code 125e-1} as {@code .125e2}.
	 */
	private static String number(String written) {
		String sign = written.startsWith("-") ? "-" : "";
		String[] parts = written.substring(sign.length()).split("[eE]");
		String all = parts[0].replace(".", "");
		String digits = all.replaceFirst("^0++", "");
		double power = (parts.length > 1) ? Double.parseDouble(parts[1]) : 0;
		long exponent = (long) Math.max(-LARGEST_EXPONENT, Math.min(power, LARGEST_EXPONENT))
				+ (parts[0] + ".").indexOf('.') - (all.length() - digits.length());
		return digits.isEmpty() ? "0" : sign + "." + digits.replaceFirst("(?<!0)0++$", "") + "e" + exponent;
	}

}
