package io.github.dqlite4j.jdbc.internal.text;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * Reads the forms of strings that SQLite lacks: {@code $$a$$}, {@code $tag$a$tag$},
 * {@code E'a\n'} and {@code N'a'}.
 */
public final class Strings {

	private Strings() {
	}

	/**
	 * Return whether the text of a literal has one of these forms.
	 */
	public static boolean isForeign(String literal) {
		return "$EeNn".indexOf(literal.charAt(0)) >= 0;
	}

	/**
	 * Return the value of a literal that has one of these forms.
	 * @return the value; {@code null} if the literal is cut off or has an invalid escape
	 */
	public static @Nullable String value(String literal) {
		boolean dollars = literal.charAt(0) == '$';
		int start = dollars ? literal.indexOf('$', 1) + 1 : 2;
		int end = literal.length() - (dollars ? start : 1);
		if (end < start) {
			return null;
		}
		String content = literal.substring(start, end);
		if (dollars) {
			return content;
		}
		boolean escapes = Character.toUpperCase(literal.charAt(0)) == 'E';
		return escapes ? unescape(content, true) : content.replace("''", "'");
	}

	/**
	 * Replace the backslash escapes of PostgreSQL. Octal and hexadecimal ones stand for
	 * bytes of UTF-8.
	 * @param literal whether the text is in {@code E'…'}, or else a value of {@code COPY}
	 * @return the text; {@code null} if an escape gives no character, or NUL
	 */
	public static @Nullable String unescape(String text, boolean literal) {
		StringBuilder value = new StringBuilder(text.length());
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		int position = 0;
		try {
			while (position < text.length()) {
				int end = readByte(text, position, bytes);
				if (end == position) {
					flush(bytes, value);
					end = readCharacter(text, position, literal, value);
				}
				position = end;
			}
			flush(bytes, value);
		}
		catch (CharacterCodingException | IllegalArgumentException ex) {
			return null;
		}
		return canBeSent(value) ? value.toString() : null;
	}

	/**
	 * Return whether a text has neither U+0000 nor half of a surrogate pair.
	 */
	public static boolean canBeSent(CharSequence text) {
		return text.codePoints().noneMatch((c) -> c == 0 || Character.getType(c) == Character.SURROGATE);
	}

	private static int readByte(String text, int position, ByteArrayOutputStream bytes) {
		if (text.charAt(position) != '\\') {
			return position;
		}
		boolean hex = text.startsWith("x", position + 1);
		int radix = hex ? 16 : 8;
		int start = position + (hex ? 2 : 1);
		int end = endOfDigits(text, start, hex ? 2 : 3, radix);
		if (end == start) {
			return position;
		}
		bytes.write(Integer.parseInt(text, start, end, radix));
		return end;
	}

	private static int readCharacter(String text, int position, boolean literal, StringBuilder value) {
		char c = text.charAt(position);
		if (c != '\\' || position + 1 == text.length()) {
			value.append(c);
			return position + ((literal && c == '\'') ? 2 : 1);
		}
		char escaped = text.charAt(position + 1);
		if (literal && (escaped == 'u' || escaped == 'U')) {
			int digits = (escaped == 'u') ? 4 : 8;
			int end = position + 2 + digits;
			if (endOfDigits(text, position + 2, digits, 16) < end) {
				throw new IllegalArgumentException("Too few digits");
			}
			value.appendCodePoint(Integer.parseInt(text, position + 2, end, 16));
			return end;
		}
		int known = "bfnrtv".indexOf(escaped);
		value.append((known >= 0) ? "\b\f\n\r\t\013".charAt(known) : escaped);
		return position + 2;
	}

	private static int endOfDigits(String text, int start, int most, int radix) {
		int end = start;
		while (end < Math.min(text.length(), start + most) && text.charAt(end) < 0x80
				&& Character.digit(text.charAt(end), radix) >= 0) {
			end++;
		}
		return end;
	}

	private static void flush(ByteArrayOutputStream bytes, StringBuilder value) throws CharacterCodingException {
		if (bytes.size() > 0) {
			value.append(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray())));
			bytes.reset();
		}
	}

}
