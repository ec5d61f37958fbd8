package io.github.dqlite4j.spring.internal.versions;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads text in the value of a header. HTTP names no encoding for it. Servlet containers
 * read ISO 8859-1, but clients also send UTF-8, as bytes or percent-encoded.
 */
final class HeaderText {

	private static final Pattern STRAY_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

	private HeaderText() {
	}

	/**
	 * Return the texts that a value can stand for, the value itself first.
	 */
	static List<String> readings(String value) {
		String text = asUtf8(value);
		return Stream.of(value, text, percentDecoded(text)).distinct().toList();
	}

	private static String asUtf8(String value) {
		String text = new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
		boolean valid = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).equals(value);
		return valid ? text : value;
	}

	private static String percentDecoded(String text) {
		// only in a form does a plus stand for a space
		return STRAY_PERCENT.matcher(text).find() ? text
				: URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
	}

}
