package io.github.dqlite4j.jdbc.type;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;

import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the one spelling in which the driver stores a date with a time, for
 * the years 0000 to 9999. Each field has its place in it, so this is several times faster
 * than the {@link TemporalScanner} and a formatter, which handle all other texts.
 */
final class StoredTimestamps {

	/**
	 * A digit stands for any digit. Only an instant has the last letter.
	 */
	private static final String FORM = "0000-00-00 00:00:00.000000000Z";

	private static final int LOCAL_LENGTH = FORM.length() - 1;

	private static final int LAST_YEAR = 9999;

	private StoredTimestamps() {
	}

	/**
	 * Return the parts of a text, or {@code null} if it has another spelling.
	 */
	static TemporalText.@Nullable Parts parse(String text) {
		if (!hasForm(text)) {
			return null;
		}
		return new TemporalText.Parts(LocalDate.of(read(text, 0, 4), read(text, 5, 7), read(text, 8, 10)),
				LocalTime.of(read(text, 11, 13), read(text, 14, 16), read(text, 17, 19), read(text, 20, 29)),
				(text.length() > LOCAL_LENGTH) ? ZoneOffset.UTC : null);
	}

	private static boolean hasForm(String text) {
		if (text.length() != LOCAL_LENGTH && text.length() != FORM.length()) {
			return false;
		}
		for (int i = 0; i < text.length(); i++) {
			char found = text.charAt(i);
			char expected = FORM.charAt(i);
			if ((expected == '0') ? found < '0' || found > '9' : found != expected) {
				return false;
			}
		}
		return true;
	}

	private static int read(String text, int from, int to) {
		int value = 0;
		for (int i = from; i < to; i++) {
			value = value * 10 + text.charAt(i) - '0';
		}
		return value;
	}

	/**
	 * Return the text of a time, or {@code null} if its year needs a sign.
	 * @param instant whether the time is that of an instant in UTC
	 */
	static @Nullable String format(LocalDateTime time, boolean instant) {
		if (time.getYear() < 0 || time.getYear() > LAST_YEAR) {
			return null;
		}
		byte[] text = FORM.getBytes(StandardCharsets.ISO_8859_1);
		write(text, 4, time.getYear());
		write(text, 7, time.getMonthValue());
		write(text, 10, time.getDayOfMonth());
		write(text, 13, time.getHour());
		write(text, 16, time.getMinute());
		write(text, 19, time.getSecond());
		write(text, 29, time.getNano());
		return new String(text, 0, instant ? text.length : LOCAL_LENGTH, StandardCharsets.ISO_8859_1);
	}

	private static void write(byte[] text, int end, int value) {
		for (int at = end - 1, rest = value; rest > 0; at--, rest /= 10) {
			text[at] = (byte) ('0' + rest % 10);
		}
	}

}
