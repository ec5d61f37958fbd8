package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the values of URL keys, options and flags as people type them: spaces around a
 * number, extra commas in a list and the letter case of a unit make no difference.
 */
public final class SettingText {

	private static final Pattern TIME = Pattern.compile("([+-]?[0-9]{1,14})(ms|s|m|h|d|)");

	private static final Pattern SIZE = Pattern.compile("([+-]?[0-9]{1,19})(b|kb|mb|gb|tb|)");

	private static final long MEGABYTE = 1L << 20;

	private SettingText() {
	}

	/**
	 * Read a list.
	 * @param texts its parts, each with one entry or several that commas separate
	 * @return the entries, without spaces around them and without empty ones
	 */
	public static List<String> entries(List<String> texts) {
		return texts.stream()
			.flatMap((text) -> Stream.of(text.split(",")))
			.map(String::strip)
			.filter((entry) -> !entry.isEmpty())
			.toList();
	}

	/**
	 * Check a path. Spaces around it are refused: they are rarely meant, and both with
	 * and without them it may name an empty directory beside the one with the data.
	 * @param text the path
	 * @return the same text
	 * @throws IllegalArgumentException if it has spaces around it
	 */
	public static String path(String text) {
		if (!text.equals(text.strip())) {
			throw new IllegalArgumentException("remove the spaces around the path '" + text
					+ "', and rename the file or directory if its name has them too");
		}
		return text;
	}

	/**
	 * Read a switch.
	 * @param text {@code true} or {@code false}, in any case
	 * @return its value
	 * @throws IllegalArgumentException if it is neither
	 */
	public static boolean flag(String text) {
		return switch (text.toLowerCase(Locale.ROOT)) {
			case "true" -> true;
			case "false" -> false;
			default -> throw new IllegalArgumentException("use true or false");
		};
	}

	/**
	 * Read a time.
	 * @param text a number with ms, s, m, h or d, a number of milliseconds, or ISO 8601
	 * @return the time
	 * @throws IllegalArgumentException if it is not valid; the message says what to write
	 */
	public static Duration time(String text) {
		Matcher matcher = TIME.matcher(text.strip().toLowerCase(Locale.ROOT));
		if (matcher.matches()) {
			long amount = Long.parseLong(matcher.group(1));
			return switch (matcher.group(2)) {
				case "s" -> Duration.ofSeconds(amount);
				case "m" -> Duration.ofMinutes(amount);
				case "h" -> Duration.ofHours(amount);
				case "d" -> Duration.ofDays(amount);
				default -> Duration.ofMillis(amount);
			};
		}
		try {
			return Duration.parse(text.strip());
		}
		catch (DateTimeParseException ex) {
			throw new IllegalArgumentException("use a number with ms, s, m, h or d, or a form such as PT5S", ex);
		}
	}

	/**
	 * Read a size. A kilobyte has 1024 bytes.
	 * @param text a number with B, KB, MB, GB or TB, or a number of megabytes
	 * @return the number of bytes
	 * @throws IllegalArgumentException if it is not valid; the message says what to write
	 */
	public static long size(String text) {
		return size(text, MEGABYTE);
	}

	/**
	 * Read a size as a URL has it.
	 * @param text a number with B, KB, MB, GB or TB, or a number of bytes
	 * @return the number of bytes
	 * @throws IllegalArgumentException if it is not valid; the message says what to write
	 */
	public static long bytes(String text) {
		return size(text, 1);
	}

	private static long size(String text, long defaultUnit) {
		Matcher matcher = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
		if (!matcher.matches()) {
			throw new IllegalArgumentException("use a number with KB, MB or GB");
		}
		long unit = switch (matcher.group(2)) {
			case "b" -> 1;
			case "kb" -> 1L << 10;
			case "mb" -> MEGABYTE;
			case "gb" -> 1L << 30;
			case "tb" -> 1L << 40;
			default -> defaultUnit;
		};
		try {
			return Math.multiplyExact(Long.parseLong(matcher.group(1)), unit);
		}
		catch (ArithmeticException | NumberFormatException ex) {
			throw new IllegalArgumentException("use a smaller size", ex);
		}
	}

}
